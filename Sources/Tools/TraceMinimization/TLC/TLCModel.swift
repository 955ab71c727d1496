import TraceFormat

/// The files with which TLC loads a model: a module, its configuration, and TLC itself.
package struct TLCModel {
  package let specification: String
  package let configuration: String
  package let jar: String

  /// - Parameters:
  ///   - configuration: by default, the module's `.cfg`.
  ///   - jar: by default, the first of `TLA2TOOLS`, `CLASSPATH`, the module's folder, and the TLA+ extension of VS Code.
  package init(specification: String, configuration: String?, jar: String?) throws(TLCError) {
    let stem = specification.hasSuffix(".tla") ? String(specification.dropLast(4)) : specification
    self.specification = try Self.file(stem + ".tla", role: "specification")
    self.configuration = try Self.file(configuration ?? stem + ".cfg", role: "configuration")
    if let named = jar ?? Platform.environment("TLA2TOOLS") {
      self.jar = try Self.file(Platform.isFolder(named) ? named + "/tla2tools.jar" : named, role: "jar")
      return
    }
    let folders = [Self.folder(of: stem)] + Self.extensionFolders
    guard let found = (Self.classPathJars + folders.flatMap { Self.jars("tla2tools", in: $0) }).first else {
      throw .noJar
    }
    self.jar = found
  }

  var module: String { String(specification.split(separator: "/").last?.dropLast(4) ?? "") }

  var folder: String { Platform.absolutePath(of: Self.folder(of: specification)) ?? "." }

  /// TLC, the community modules beside it or the specification, and the user's own class path.
  var classPath: String {
    let modules = [Self.folder(of: jar), folder].flatMap { Self.jars("CommunityModules", in: $0) }
    return ([jar] + modules + [Platform.environment("CLASSPATH")].compactMap(\.self)).joined(separator: ":")
  }

  private static func file(_ path: String, role: String) throws(TLCError) -> String {
    guard Platform.status(of: path)?.kind == .regular else { throw .missingFile(path, role: role) }
    return path
  }

  private static func folder(of path: String) -> String {
    path.lastIndex(of: "/").map { String(path[...$0]) } ?? "."
  }

  private static func jars(_ name: String, in folder: String) -> [String] {
    Platform.names(in: folder).filter { $0.hasPrefix(name) && $0.hasSuffix(".jar") }.sorted(by: >)
      .map { folder + (folder.hasSuffix("/") ? "" : "/") + $0 }
  }

  private static var classPathJars: [String] {
    (Platform.environment("CLASSPATH") ?? "").split(separator: ":").map(String.init).flatMap { entry in
      if entry.hasSuffix("*") { return jars("tla2tools", in: folder(of: entry)) }
      let isTLC = entry.split(separator: "/").last?.hasPrefix("tla2tools") == true
      return isTLC && Platform.status(of: entry) != nil ? [entry] : []
    }
  }

  /// The latest version first.
  private static var extensionFolders: [String] {
    guard let home = Platform.environment("HOME") else { return [] }
    return [".vscode", ".vscode-server", ".vscode-insiders", ".vscode-oss", ".cursor"].flatMap { editor in
      let folder = "\(home)/\(editor)/extensions"
      let names = Platform.names(in: folder).filter {
        $0.hasPrefix("tlaplus.vscode-ide") || $0.hasPrefix("alygin.vscode-tlaplus")
      }
      return names.sorted { NaturalOrder.isBefore($1, $0) }.map { "\(folder)/\($0)/tools" }
    }
  }
}

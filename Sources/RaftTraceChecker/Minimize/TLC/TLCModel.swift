import TraceFormat

/// The files with which TLC loads a model: a module, its configuration, and TLC itself.
package struct TLCModel {
  package let specification: String
  package let configuration: String
  package let jar: String

  /// - Parameters:
  ///   - configuration: by default, the module's `.cfg`, or else its `CONFIG` section.
  ///   - jar: by default, the first of `TLA2TOOLS`, `CLASSPATH`, the module's folder, and the TLA+ extension of VS Code.
  package init(specification: String, configuration: String?, jar: String?) throws(TLCError) {
    let stem = specification.hasSuffix(".tla") ? String(specification.dropLast(4)) : specification
    self.specification = try Self.file(stem + ".tla", role: "specification")
    let isEmbedded =
      Platform.status(of: stem + ".cfg") == nil && Self.embeddedConfiguration(in: stem + ".tla") != nil
    self.configuration = try Self.file(
      configuration ?? stem + (isEmbedded ? ".tla" : ".cfg"), role: "configuration")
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

  var configurationText: String? {
    configuration.hasSuffix(".tla")
      ? Self.embeddedConfiguration(in: configuration) : Self.text(of: configuration)
  }

  /// The folders of `TLA-Library` in the environment, and in the settings of a VS Code workspace around the module.
  var libraries: String {
    let names = folder.split(separator: "/")
    let workspaces = names.indices.reversed().map { "/" + names[...$0].joined(separator: "/") }
    let settings = workspaces.compactMap { workspace -> String? in
      guard let text = Self.text(of: workspace + "/.vscode/settings.json"),
        let option = text.firstRange(of: "-DTLA-Library=")
      else { return nil }
      let rest = text[option.upperBound...]
      let value =
        rest.hasPrefix(#"\""#)
        ? rest.dropFirst(2).prefix { $0 != "\\" } : rest.prefix { $0 != " " && $0 != "\"" }
      return String(value.replacing("${workspaceFolder}", with: workspace))
    }
    let variables = ["TLA-Library", "TLA_LIBRARY"].compactMap { Platform.environment($0) }
    return (variables + settings.prefix(1)).joined(separator: ":")
  }

  private static func text(of path: String) -> String? {
    (try? ByteSource(path: path).readToEnd(lengthMaximum: 1 << 24)).map {
      String(decoding: $0, as: UTF8.self)
    }
  }

  /// The lines between `---- CONFIG Name ----` and `====`.
  private static func embeddedConfiguration(in path: String) -> String? {
    let lines = (text(of: path) ?? "").split(whereSeparator: \.isNewline)
    let start = lines.firstIndex {
      $0.hasPrefix("----") && $0.drop { $0 == "-" || $0 == " " }.hasPrefix("CONFIG")
    }
    return start.map { lines[($0 + 1)...].prefix { !$0.hasPrefix("====") }.map { $0 + "\n" }.joined() }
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

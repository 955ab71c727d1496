/// Joins ES modules into one script, because a page that is a single file cannot import.
///
/// Each module keeps its own scope. It may use only `import { a, b } from './name.js';` on one line, and `export` before a
/// `class`, `function` or `const` at the start of a line. Imports must not form a cycle.
///
/// The modules are in `Sources/Support/ViewerAssets/Page`, and a new one must be listed in `ViewerAssets.c`.
/// They only draw: Swift computes all facts and sentences, and `data.js` defines the data.
struct ModuleBundle {
  private(set) var text = "\nconst modules = {};\n"
  private var included: Set<String> = []

  init(entry: String, source: (String) -> String) { include(entry, source) }

  private mutating func include(_ name: String, _ source: (String) -> String) {
    guard included.insert(name).inserted else { return }
    var body = ""
    var exports: [Substring] = []
    for line in source(name).split(whereSeparator: \.isNewline) {
      if line.hasPrefix("import ") {
        let module = String(line.split(separator: "'")[1].dropFirst("./".count))
        include(module, source)
        body += "const \(line.dropFirst("import ".count).prefix { $0 != "}" })} = modules['\(module)'];\n"
      } else if line.hasPrefix("export ") {
        exports.append(line.split(separator: " ")[2].prefix { $0.isLetter || $0.isNumber || $0 == "_" })
        body += "\(line.dropFirst("export ".count))\n"
      } else {
        body += "\(line)\n"
      }
    }
    text += "modules['\(name)'] = (() => {\n\(body)return { \(exports.joined(separator: ", ")) };\n})();\n"
  }
}

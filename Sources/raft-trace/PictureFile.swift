import ArgumentParser

/// The formats of diagrams, by the extension of their files.
enum PictureFile: String, CaseIterable, ExpressibleByArgument {
  case svg
  case png
  case pdf
  case dot
  case mmd
  case html
}

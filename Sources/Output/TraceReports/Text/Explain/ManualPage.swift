/// The pages of the manual that several explanations cite, from the package's root.
enum ManualPage {
  static let assumptions = "Documentation/Assumptions.md"
  static let commands = "Documentation/Commands.md"
  static let diagnosis = "Documentation/Guides/DiagnoseACluster.md"
  static let diagrams = "Documentation/Diagrams.md"
  static let inputs = "Documentation/Inputs.md"
  static let model = "Documentation/Model.md"
  static let verdicts = "Documentation/Verdicts.md"
}

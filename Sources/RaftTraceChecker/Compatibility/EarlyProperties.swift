// Released members that name properties by the closed list of the first releases.

extension CheckOptions {
  @available(*, deprecated, message: "Use propertyKinds.")
  public var properties: [EarlyPropertyName]? {
    get { propertyKinds?.map(\.releasedAs) }
    set { propertyKinds = newValue?.map { PropertyKind($0) } }
  }
}

extension TraceChecker {
  /// The description of a property of the first releases; `PropertyDescription.init(_:)` describes any property.
  public static func description(of name: EarlyPropertyName) -> PropertyDescription {
    PropertyDescription(PropertyKind(name))
  }
}

// swift-tools-version: 6.2

import PackageDescription

// A program outside the package; Packaging/check-client builds it.
let strict: [SwiftSetting] = [
  .enableUpcomingFeature("ExistentialAny"),
  .enableUpcomingFeature("InternalImportsByDefault"),
  .enableUpcomingFeature("MemberImportVisibility"),
]
let libraries: [Target.Dependency] = ["TraceFormat", "RaftTraceChecker", "TraceRendering"].map {
  .product(name: $0, package: "raft-trace")
}

let package = Package(
  name: "Client",
  dependencies: [.package(url: Context.environment["RAFT_TRACE_URL"] ?? "", from: "1.0.0", traits: [])],
  targets: [.executableTarget(name: "Client", dependencies: libraries, swiftSettings: strict)]
)

if Context.environment["RAFT_TRACE_RELEASED_COMMAND"] != nil {
  package.dependencies.append(.package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.0"))
  // The command line lists folders with a function of package access, so it is compiled under the package's name.
  package.targets.append(
    .executableTarget(
      name: "ReleasedCommand",
      dependencies: libraries + [.product(name: "ArgumentParser", package: "swift-argument-parser")],
      packageAccess: false,
      swiftSettings: strict + [.unsafeFlags(["-package-name", "raft_trace"])]))
}

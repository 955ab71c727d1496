// swift-tools-version: 6.2

import PackageDescription

let strict: [SwiftSetting] = [
  .enableUpcomingFeature("ExistentialAny"),
  .enableUpcomingFeature("InternalImportsByDefault"),
  .enableUpcomingFeature("MemberImportVisibility"),
]

/// Whether the Makefile is building the program that is shipped.
///
/// No other build gets any of the flags below. Documentation/Contributing/Performance.md gives their reasons.
let isTuned = Context.environment["RAFT_TRACE_TUNED"] != nil

/// The one test target that `make quick` builds, as a library of a small runner.
///
/// `swift test` would build all test targets, and index all sources to look for XCTest cases.
let quickTarget = Context.environment["RAFT_TRACE_QUICK"]
let quickRunner: [Target] =
  quickTarget.map {
    [.executableTarget(name: "QuickRunner", dependencies: [.target(name: $0)], path: "Tests/QuickRunner")]
  } ?? []

/// The programs in Benchmarks/Sources, which use `package` declarations and are built only on request.
let benchmarkNames =
  Context.environment["RAFT_TRACE_BENCHMARKS"] == nil ? [] : ["ExplorationBenchmark", "MinimizationTable"]
let benchmarks: [Target] = benchmarkNames.map {
  .executableTarget(name: $0, dependencies: ["RaftTraceChecker"], path: "Benchmarks/Sources/\($0)")
}

/// The files of CommandTests that `make test` does not compile, because it would skip all their tests.
let omittedTests = Context.environment["RAFT_TRACE_OMITTED_TESTS", default: ""].split(separator: " ").map(
  String.init)

func tuned(_ flags: String...) -> [SwiftSetting] {
  isTuned ? [.unsafeFlags(flags, .when(configuration: .release))] : []
}

func tunedLinking(_ flags: [String]) -> [LinkerSetting] {
  isTuned ? [.unsafeFlags(flags, .when(platforms: [.linux], configuration: .release))] : []
}

/// With `-enable-testing`, the tests link the same compiled code as the program.
let optimized = tuned(
  "-enable-testing", "-enforce-exclusivity=unchecked", "-Xfrontend",
  "-disable-concrete-type-metadata-mangled-name-accessors", "-Xfrontend", "-function-sections", "-Xfrontend",
  "-disable-llvm-verify")

/// For targets whose code does not run once for each line, event or state.
let compact = tuned("-Osize")

/// For targets whose code runs once for each report or diagram; what sees every event of a diagram is in TraceScenes.
let unoptimized = tuned("-Onone", "-no-emit-module-separately-wmo")

// `inlinable` lets other targets inline and specialize the functions that run once for each line or event.
#if os(Linux) && compiler(>=6.3) && !compiler(>=6.4)
  let inlinable = tuned("-enable-cmo-everything")
  // With that option, each target exports its own copy of the same specializations of the standard library.
  let allowsCopies = tunedLinking(["-Xlinker", "--allow-multiple-definition"])
#else
  let inlinable = tuned("-cross-module-optimization")
  let allowsCopies: [LinkerSetting] = []
#endif

/// Links the Swift runtime into the program.
///
/// `swift build --static-swift-stdlib` would compile libraries that the tests cannot link.
let standalone = tunedLinking(
  ["-static-stdlib", "-l_FoundationCShims", "-l_FoundationCollections", "-lswiftSynchronization"]
    + ["-Xlinker", "--no-export-dynamic", "-Xlinker", "--icf=safe"])

/// SwiftPM rebuilds a target only when a direct dependency changes, so targets name those whose code they inline.
let reading: [Target.Dependency] = ["TraceEvents", "TraceIO", "TraceReading"]

// For the same reason, a target names the parts that RaftTraceChecker and TraceRendering re-export.
let analyses =
  reading + [
    "TraceFormat", "RaftModel", "SafetyRules", "RaftExploration", "TraceComparison", "TraceHistory",
    "TraceDiagnosis", "TraceStatistics",
  ]
let checker = analyses + ["RaftTraceChecker"]
let readers: [Target.Dependency] = [
  "LoggedErrors", "ServerLogs", "ProgramOutput", "SpecTraces", "SystemTraces",
]
let rendering = checker + ["TraceWording", "TraceReports", "TraceScenes", "TraceDiagrams"]

/// Sources/TraceFormat holds two targets: TraceEvents lies below the readers, and TraceFormat above them.
let eventParts = ["Events", "Lifetimes", "Steps"]
let formatParts = [
  "Commands", "Declarations", "Exports.swift", "Following", "Native", "Perfetto", "Reading", "Runs", "ShiViz",
  "StateExport", "Writing",
]

let graphviz = TargetDependencyCondition.when(traits: ["Graphviz"])

/// A target in `folder`, which is relative to Sources and ends with the target's name.
func library(
  _ folder: String, _ dependencies: [Target.Dependency] = [], exclude: [String] = [],
  settings: [SwiftSetting] = []
) -> Target {
  .target(
    name: String(folder.split(separator: "/").last!), dependencies: dependencies, path: "Sources/\(folder)",
    exclude: exclude, swiftSettings: strict + optimized + settings)
}

func tests(
  _ name: String, _ dependencies: [Target.Dependency], exclude: [String] = [], packageAccess: Bool = true
) -> Target {
  name == quickTarget
    ? .target(
      name: name, dependencies: dependencies, path: "Tests/\(name)", exclude: exclude,
      packageAccess: packageAccess, swiftSettings: strict)
    : .testTarget(
      name: name, dependencies: dependencies, exclude: exclude, packageAccess: packageAccess,
      swiftSettings: strict)
}

let package = Package(
  name: "raft-trace",
  // Span and InlineArray need this version on Apple's systems.
  platforms: [.macOS(.v26)],
  products: [
    .executable(name: "raft-trace", targets: ["raft-trace"]),
    .library(name: "TraceFormat", targets: ["TraceFormat"]),
    .library(name: "RaftTraceChecker", targets: ["TraceFormat", "RaftModel", "RaftTraceChecker"]),
    .library(
      name: "TraceRendering",
      targets: ["TraceWording", "TraceReports", "TraceScenes", "TraceDiagrams", "TraceRendering"]),
  ],
  // With a second trait, SwiftPM orders the compiler's flags differently from run to run, and then rebuilds everything.
  traits: [
    .trait(name: "Graphviz", description: "Diagrams laid out by libgraphviz (SVG, PNG, PDF)."),
    .default(enabledTraits: ["Graphviz"]),
  ],
  dependencies: [
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.0"),
    // Its two default traits would have the same effect.
    .package(url: "https://github.com/apple/swift-protobuf", from: "1.39.0", traits: []),
    .package(url: "https://github.com/swhitty/FlyingFox", from: "0.27.0"),
  ],
  // A target depends only on those before it. See Documentation/Contributing/Architecture.md for the stages.
  targets: [
    .systemLibrary(name: "CAllocator", path: "Sources/Support/CAllocator"),
    .systemLibrary(name: "CArchive", path: "Sources/Support/CArchive", providers: [.apt(["libarchive-dev"])]),
    .systemLibrary(name: "CDigests", path: "Sources/Support/CDigests", providers: [.apt(["libmd-dev"])]),
    .systemLibrary(name: "CGraphviz", providers: [.apt(["libgraphviz-dev"])]),
    .systemLibrary(name: "CPCRE2", path: "Sources/Support/CPCRE2", providers: [.apt(["libpcre2-dev"])]),
    .systemLibrary(name: "CYAML", path: "Sources/Support/CYAML", providers: [.apt(["libyaml-dev"])]),
    .systemLibrary(name: "CZlib", path: "Sources/Support/CZlib", providers: [.apt(["zlib1g-dev"])]),
    .systemLibrary(name: "CZstd", path: "Sources/Support/CZstd", providers: [.apt(["libzstd-dev"])]),
    .target(
      name: "BuiltInMappings", path: "Sources/Support/BuiltInMappings",
      exclude: ["Advice", "Mappings", "README.md", "causes.yaml", "programs.yaml"]),
    .target(name: "Recorders", path: "Sources/Support/Recorders", exclude: ["Languages"]),
    .target(name: "TLCBridge", path: "Sources/Support/TLCBridge", exclude: ["Java"]),
    .target(name: "ViewerAssets", path: "Sources/Support/ViewerAssets", exclude: ["Page"]),
    .target(name: "WhiteboardAssets", path: "Sources/Support/WhiteboardAssets", exclude: ["Page"]),
    .target(
      name: "TraceEvents", path: "Sources/TraceFormat", exclude: formatParts,
      swiftSettings: strict + optimized + inlinable, linkerSettings: allowsCopies),
    library("Support/ProtobufDecoding", [.product(name: "SwiftProtobuf", package: "swift-protobuf")]),

    library(
      "Input/TraceIO", ["TraceEvents", "CAllocator", "CArchive", "CZlib", "CZstd"], settings: inlinable),
    library("Model/RaftModel", ["TraceEvents"]),
    library("Model/SafetyRules", ["TraceEvents"], settings: inlinable),
    library("Support/MappingSyntax", ["TraceEvents", "TraceIO", "CYAML"]),
    library("Input/TraceReading", ["TraceEvents", "TraceIO"], settings: inlinable),

    library("Input/LoggedErrors", ["TraceEvents", "TraceIO", "MappingSyntax", "BuiltInMappings"]),

    library("Input/ServerLogs", reading + ["MappingSyntax", "BuiltInMappings", "LoggedErrors"]),
    library("Input/ProgramOutput", reading + ["ServerLogs"]),
    library(
      "Input/SpecTraces", reading + ["MappingSyntax", "ProtobufDecoding"], exclude: ["FizzBee/fizzbee.proto"],
      settings: compact),
    library(
      "Input/SystemTraces", reading + ["ProtobufDecoding", "CDigests"], exclude: ["Durable/Etcd/etcd.proto"]),
    library("Model/RaftExploration", ["TraceEvents", "RaftModel"]),
    library("Diagnosis/TraceHistory", ["TraceEvents", "LoggedErrors"]),
    library("Tools/TraceComparison", ["TraceEvents"], settings: compact),

    library(
      "Diagnosis/TraceDiagnosis", ["TraceEvents", "TraceIO", "LoggedErrors", "TraceHistory"],
      settings: compact),

    library(
      "Diagnosis/TraceStatistics",
      ["TraceEvents", "LoggedErrors", "TraceHistory", "TraceDiagnosis"], settings: compact),
    library(
      "TraceFormat",
      reading + ["MappingSyntax", "ServerLogs", "ProgramOutput", "SpecTraces", "SystemTraces", "CPCRE2"],
      exclude: eventParts),

    library("RaftTraceChecker", analyses + ["LoggedErrors", "TLCBridge"]),

    library("Output/TraceWording", checker, settings: unoptimized),
    library("Output/TraceReports", checker + ["TraceWording"], settings: unoptimized),
    library("Output/TraceScenes", checker + ["TraceWording"], settings: compact),
    library("Output/TraceDiagrams", checker + ["TraceWording", "TraceScenes"], settings: unoptimized),
    library("Output/TraceRendering", rendering + ["ViewerAssets", "CDigests"], settings: compact),
    library(
      "Tools/ExplorerServer",
      rendering + [
        "TraceRendering", "WhiteboardAssets",
        .product(name: "FlyingSocks", package: "FlyingFox"),
      ], settings: unoptimized),
    library(
      "Output/GraphvizLayout", [.target(name: "CGraphviz", condition: graphviz)], settings: unoptimized),
    .executableTarget(
      name: "raft-trace",
      dependencies: rendering + [
        "TraceRendering", "ExplorerServer", "Recorders",
        .target(name: "GraphvizLayout", condition: graphviz),
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
      ],
      swiftSettings: strict + optimized + unoptimized, linkerSettings: standalone),

    .target(
      name: "RaftTraceTestSupport",
      dependencies: checker + readers + ["TraceReports", "CArchive"],
      path: "Tests/RaftTraceTestSupport", swiftSettings: strict),
    tests("TraceFormatTests", reading + readers + ["TraceFormat", "RaftTraceTestSupport"]),
    tests(
      "RaftModelTests", ["TraceEvents", "TraceFormat", "RaftModel", "SafetyRules", "RaftTraceTestSupport"],
      exclude: ["Scenarios"]),
    tests(
      "RaftTraceCheckerTests", checker + ["TraceReports", "RaftTraceTestSupport"],
      exclude: ["KillMatrix/README.md", "Minimization/README.md"]),
    tests(
      "TraceRenderingTests",
      rendering + ["TraceRendering", "RaftTraceTestSupport"]),
    // The examples of the DocC guide may use only what another package can.
    tests("LibraryGuideTests", rendering + ["TraceRendering", "RaftTraceTestSupport"], packageAccess: false),
    tests("GraphvizLayoutTests", [.target(name: "GraphvizLayout", condition: graphviz)]),
    tests("ExplorerServerTests", checker + ["ExplorerServer", "RaftTraceTestSupport"]),
    // The command tests only run the program, which `swift test` and the Makefile build with them.
    tests("CommandTests", ["RaftTraceTestSupport"], exclude: omittedTests),
  ] + quickRunner + benchmarks,
  swiftLanguageModes: [.v6]
)

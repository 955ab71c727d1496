/// Keeps a digest and its line for each index in 16 bytes, and knows which indices it has had to forget.
struct DigestArchive<Form: Hashable> {
  typealias Line = Cited<(digest: PayloadHash, form: Form)>

  /// What many lines have in common.
  private struct Source: Hashable {
    let file: FileID
    let state: UInt32
    let server: ServerID
    let form: Form
  }

  private struct Record {
    var digest = PayloadHash(0)
    var line: UInt32 = 0
    /// The place in `sources`; nil is too large, so the maximum marks a free record.
    var source = UInt32.max
  }

  private static var blockLength: Int { 64 }
  private static var sourceMaximum: Int { 1 << 16 }

  private let blockMaximum: Int
  private var records: [Record] = []
  /// The first key of each block of `records`, which is a ring.
  private var blocks: [GroupIndex] = []
  private var blockNumbers: [GroupIndex: Int] = [:]
  private var oldestBlock = 0
  private var sources: [Source] = []
  private var sourceNumbers: [Source: UInt32] = [:]
  /// By the key of index 0.
  private var forgotten: [GroupIndex: ClosedRange<LogIndex>] = [:]

  init(capacity: Int) { blockMaximum = capacity / Self.blockLength }

  subscript(key: GroupIndex) -> Line? {
    guard let block = blockNumbers[Self.firstOfBlock(key)] else { return nil }
    let record = records[block * Self.blockLength + Self.offset(of: key)]
    guard record.source != .max else { return nil }
    let source = sources[Int(record.source)]
    let position = SourcePosition(file: source.file, line: record.line, state: source.state)
    return Line((record.digest, source.form), at: position, of: source.server)
  }

  func mayHaveForgotten(_ key: GroupIndex) -> Bool {
    guard !forgotten.isEmpty, forgotten[key.with(.zero)]?.contains(key.index) == true else { return false }
    return self[key] == nil
  }

  mutating func keep(_ line: Line, for key: GroupIndex) {
    let position = line.position
    let source = Source(
      file: position.file, state: position.state, server: line.server, form: line.value.form)
    guard let number = number(of: source) else { return forget(key) }
    let first = Self.firstOfBlock(key)
    let block = blockNumbers[first] ?? addBlock(from: first)
    records[block * Self.blockLength + Self.offset(of: key)] = Record(
      digest: line.value.digest, line: position.line, source: number)
  }

  private mutating func number(of source: Source) -> UInt32? {
    if let known = sourceNumbers[source] { return known }
    guard sources.count < Self.sourceMaximum else { return nil }
    let number = UInt32(sources.count)
    sources.append(source)
    sourceNumbers[source] = number
    return number
  }

  private mutating func addBlock(from first: GroupIndex) -> Int {
    let block = blocks.count < blockMaximum ? blocks.count : freeOldestBlock()
    if block == blocks.count {
      // Reserved memory costs nothing until it is used.
      records.reserveCapacity(blockMaximum * Self.blockLength)
      records += repeatElement(Record(), count: Self.blockLength)
      blocks.append(first)
    }
    blocks[block] = first
    blockNumbers[first] = block
    return block
  }

  private mutating func freeOldestBlock() -> Int {
    let block = oldestBlock
    oldestBlock = (block + 1) % blockMaximum
    let first = blocks[block]
    blockNumbers[first] = nil
    let start = block * Self.blockLength
    let places = start..<start + Self.blockLength
    let ends = [
      records[places].firstIndex { $0.source != .max }, records[places].lastIndex { $0.source != .max },
    ]
    for case let place? in ends { forget(first.with(first.index.adding(UInt64(place - start)))) }
    for place in places { records[place] = Record() }
    return block
  }

  private mutating func forget(_ key: GroupIndex) {
    let known = forgotten[key.with(.zero)] ?? key.index...key.index
    forgotten[key.with(.zero)] = min(known.lowerBound, key.index)...max(known.upperBound, key.index)
  }

  private static func offset(of key: GroupIndex) -> Int { Int(key.index.rawValue % UInt64(blockLength)) }

  private static func firstOfBlock(_ key: GroupIndex) -> GroupIndex {
    key.with(LogIndex(key.index.rawValue - UInt64(offset(of: key))))
  }
}

extension GroupIndex {
  fileprivate func with(_ index: LogIndex) -> GroupIndex {
    GroupIndex(group: group, term: term, index: index)
  }
}

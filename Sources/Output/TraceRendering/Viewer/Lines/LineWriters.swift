/// Finds the servers that wrote the lines of a file, or of one source in a collector's export, from the lines that have events.
///
/// If all events are of one server, it wrote every line. If logs were joined one after another, a step back in time separates two of
/// them. If the servers' events alternate, the writer of any other line is unknown.
struct LineWriters {
  private struct Stretch {
    var server: Int
    var first: Int
    var last: Int
    /// The piece that holds the server's latest event.
    var piece: Int
  }

  /// One server's threads may write their lines out of order by up to this many nanoseconds.
  private static let disorderMaximum: Int128 = 1_000_000_000

  /// The number of steps back in time so far.
  private(set) var piece = 0
  private var startOfPiece = 0
  private var latest: (ordinal: Int, time: Int64)?
  private var stretches: [Stretch] = []
  private var isInterleaved = false

  var hasSeveralServers: Bool { stretches.count > 1 }

  /// Adds the next line; `server` is that of its event.
  mutating func add(ordinal: Int, time: Int64?, server: Int?, isDiagnostic: Bool = false) {
    if let time {
      if let latest, Int128(latest.time) - Int128(time) > Self.disorderMaximum {
        // The lines without a time between two logs may belong to either.
        if let last = stretches.last, last.piece == piece {
          stretches[stretches.count - 1].last = max(latest.ordinal, last.last)
        }
        piece = piece + 1
        startOfPiece = ordinal
      }
      latest = (ordinal, time)
    }
    guard let server, !isInterleaved else { return }
    if stretches.last?.server == server {
      guard !isDiagnostic || stretches.last?.piece == piece else { return }
      stretches[stretches.count - 1].last = ordinal
      stretches[stretches.count - 1].piece = piece
    } else if stretches.contains(where: { $0.server == server }) {
      isInterleaved = true
    } else {
      let first = stretches.last?.piece == piece ? ordinal : startOfPiece
      stretches.append(Stretch(server: server, first: first, last: ordinal, piece: piece))
    }
  }

  /// The server that wrote a line, once all lines were added; nil if it is unknown.
  func server(ofLine ordinal: Int) -> Int? {
    guard hasSeveralServers else { return stretches.first?.server }
    guard !isInterleaved, let i = stretches.lastIndex(where: { $0.first <= ordinal }) else { return nil }
    let reachesEnd = i == stretches.count - 1 && stretches[i].piece == piece
    return ordinal <= stretches[i].last || reachesEnd ? stretches[i].server : nil
  }
}

import Testing
import TraceRendering

@Suite("The progress bar")
struct ProgressBarTests {
  @Test func showsThroughputAndTimeLeft() {
    let bar = ProgressBar(done: 1_000_000_000, of: 4_000_000_000, .bytes)
    #expect(
      bar.line(elapsed: .seconds(25), width: 80)
        == "[#####               ] 25%  1.0 GB of 4.0 GB  40.0 MB/s  1 min 15 s left")
  }

  @Test func countsItems() {
    let bar = ProgressBar(done: 100, of: 500, .items("clusters"), bytesRead: 9_000_000)
    #expect(bar.line(elapsed: .seconds(2), width: 60) == "20%  100 of 500 clusters  4.5 MB/s  8 s left")
  }

  @Test("Nothing is predicted from a total that is unknown or was exceeded", arguments: [nil, 0, 1000])
  func unknownTotal(total: Int?) {
    let bar = ProgressBar(done: 3_000_000, of: total, .bytes)
    #expect(bar.line(elapsed: .seconds(2), width: 80) == "3.0 MB  1.5 MB/s")
  }

  @Test("The line never wraps", arguments: [1, 10, 40, 72, 73])
  func width(width: Int) {
    for done in [0, 1, 999_999, 1_000_000] {
      #expect(ProgressBar(done: done, of: 1_000_000, .bytes).line(elapsed: .zero, width: width).count < width)
    }
  }
}

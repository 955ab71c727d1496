/// Recognizes the files that releases up to 0.8.0 wrote without a stamp, by marks that no other program writes.
///
/// Their PNG and PDF files have no such mark. Even the date of 1970 in such a PDF file can be in those of reproducible builds.
enum UnstampedOutput {
  static func matches(_ file: FileEnds) -> Bool {
    let opening = file.opening
    let lines = file.lines
    return isSVG(opening) || isDOT(opening) || isViewer(opening) || isTLCJSON(opening)
      || isConversion(lines) || isExcerpt(lines)
      || file.isWhole && MermaidFile(lines)?.isOfEarlyRelease == true
  }

  private static func isSVG(_ text: String) -> Bool {
    let drawn =
      #/
      <\?xml\ version="1.0"\ encoding="UTF-8"\?>\n
      <svg\ xmlns="http://www.w3.org/2000/svg"\ width="\d+"\ height="\d+"\ viewBox="0\ 0\ \d+\ \d+"\ role="img"
      \ font-family="Helvetica,\ Arial,\ sans-serif"\ stroke-linejoin="round">\n
      <title>[^<]*</title>\n<desc>[^<]*</desc>\n<rect\ width=
      /#
    // Graphviz itself names its version in a comment before the title, which raft-trace removes.
    let laidOut =
      #/
      <\?xml\ [^<>]*>\n<!DOCTYPE\ svg\ [^<>]*>\n
      <!--\ Title:\ (?:raft_trace|state_space)\ Pages:\ 1\ -->\n<svg\ width=
      /#
    return text.prefixMatch(of: drawn) != nil || text.prefixMatch(of: laidOut) != nil
  }

  /// Whether a graph has one of our names and one of our lists of attributes; a user may choose the same name.
  private static func isDOT(_ text: String) -> Bool {
    guard let start = text.prefixMatch(of: #/digraph (?:raft_trace|state_space) \{\n *graph \[(.*)/#) else {
      return false
    }
    let attributes = [
      #", fontname="Helvetica,Arial,sans-serif", pad=0.2, bgcolor="#,
      #", labelloc=t, labeljust=l, fontname="Helvetica,Arial,sans-serif", fontsize=9, fontcolor="#,
      ##"fontcolor="#1A1A1A", bgcolor="#FFFFFF", labelloc=t, labeljust=l, ranksep=0.25, pad=0.2]"##,
      ", notranslate=true, overlap=true, pad=0, dpi=",
    ]
    return attributes.contains { start.1.firstRange(of: $0) != nil }
  }

  private static func isViewer(_ text: String) -> Bool {
    let head =
      #/
      <!DOCTYPE\ html>\n<html\ lang="en">\n<head>\n<meta\ charset="utf-8">\n
      <meta\ http-equiv="Content-Security-Policy"\ content="default-src\ 'none';\ script-src\ 'sha256-.*\n
      <meta\ name="viewport".*\n<link\ rel="icon"\ href="data:,">\n<title>[^<]*\ –\ raft-trace</title>
      /#
    return text.prefixMatch(of: head) != nil
  }

  /// Whether an action is at line 0 of the module `raft`; TLC gives the real place.
  private static func isTLCJSON(_ text: String) -> Bool {
    let place = #""location":{"beginLine":0,"beginColumn":0,"endLine":0,"endColumn":0,"module":"raft"}"#
    return text.hasPrefix(#"{"counterexample":{"action":["#) && text.firstRange(of: place) != nil
  }

  /// Whether a header lists the whole dialect and no producer, in a ShiViz log or above events that all cite another file.
  private static func isConversion(_ lines: [String]) -> Bool {
    let header =
      #/
      \{"format":"raft-trace","version":\d,"dialect":\{"durability":"\w+","configurationUse":"\w+",
      (?:"isComplete":\w+,)?"reusesIdentities":[^{}]*\}(?:,"kind":"\w+")?\}
      /#
    if lines.first == #"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)"# {
      return lines.dropFirst().first?.wholeMatch(of: header) != nil
    }
    guard lines.first?.wholeMatch(of: header) != nil, lines.count > 1 else { return false }
    return lines.dropFirst().allSatisfy { line in
      line.hasPrefix(#"{"directive":"#) || line.firstRange(of: #","at":""#) != nil
    }
  }

  /// Whether numbered lines alternate with counts of omitted ones; numbers alone are in any list.
  private static func isExcerpt(_ lines: [String]) -> Bool {
    lines.allSatisfy { ExcerptLine($0) != nil } && lines.contains { ExcerptLine($0) == .gap }
  }
}

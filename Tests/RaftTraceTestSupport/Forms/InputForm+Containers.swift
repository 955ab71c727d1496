/// Compression, folders and archives.
extension InputForm {
  static let containerForms: [InputForm] = compressionForms + layoutForms + archiveForms

  private static let compressionForms =
    ArchiveWriter.Filter.allCases.map { filter in
      InputForm("\(filter)", .compression, files: { $0.map { $0.compressed(filter) } })
    } + [
      bytes("xz in gzip, without an ending", .compression) {
        ArchiveWriter.compress(ArchiveWriter.compress($0, .xz), .gzip)
      },
      bytes("two bzip2 streams", .compression) {
        ArchiveWriter.compress(Array($0.prefix(100)), .bzip2)
          + ArchiveWriter.compress(Array($0.dropFirst(100)), .bzip2)
      },
      bytes("zstd with skippable frames", .compression) {
        let skippable: [UInt8] = [0x5e, 0x2a, 0x4d, 0x18, 3, 0, 0, 0, 1, 2, 3]
        return skippable + ArchiveWriter.compress($0, .zstd) + skippable
      },
      bytes("zstd with a window of 2 GiB", .compression) { bytes in
        // One raw block (RFC 8878 §3.1.1.2) in a frame whose window exponent is 21.
        let header = bytes.count << 3 | 1
        return [0x28, 0xb5, 0x2f, 0xfd, 0, 21 << 3]
          + [0, 8, 16].map { UInt8(truncatingIfNeeded: header >> $0) } + bytes
      },
    ]

  private static let layoutForms = [
    InputForm(
      "a folder per server", .layout,
      files: { $0.enumerated().map { $1.moved(to: "nodes/host-\($0)/var/log/raft.log") } }),
    InputForm(
      "kubelet's folders", .layout,
      files: {
        $0.enumerated().map {
          $1.moved(to: "pods/db_raft-\($0)_0f8fad5b-d9cb-469f-a165-70867728950\($0)/raft/0.log")
        }
      }),
    InputForm(
      "among unrelated files", .layout,
      files: { files in
        files.map { $0.moved(to: "bundle/logs/\($0.path)") }
          + files.map { StoredFile("__MACOSX/bundle/logs/._\($0.path)", $0.bytes) } + [
            StoredFile("bundle/README.md", text: "n1 was leader in term 2.\nn2 was leader in term 3.\n"),
            StoredFile("bundle/core", [0x7f, 0x45, 0x4c, 0x46, 2, 1, 1, 0, 0, 0]),
            StoredFile("bundle/empty", []),
          ]
      }),
  ]

  private static let archiveForms =
    ArchiveWriter.Filter.allCases.map { filter in
      InputForm(
        "tar\(filter.rawValue)", .archive, files: { [StoredFile("b.tar", .tar, of: $0).compressed(filter)] })
    } + [
      InputForm("tar", .archive, files: { [StoredFile("b.tar", .tar, of: $0)] }),
      InputForm("tar without magic", .archive, files: { [StoredFile("b", .oldTar, of: $0)] }),
      InputForm("zip", .archive, files: { [StoredFile("b.zip", .zip, of: $0)] }),
      InputForm(
        "a zip per server in a tar", .outerArchive,
        files: { files in
          [
            StoredFile(
              "all.tar", .tar, of: files.enumerated().map { StoredFile("\($0).zip", .zip, of: [$1]) })
          ]
        }),
      InputForm(
        "tar.gz in a compressed zip", .outerArchive,
        files: {
          [
            StoredFile("all.zip", .zip, of: [StoredFile("in.tar", .tar, of: $0).compressed(.gzip)])
              .compressed(.xz)
          ]
        }),
    ]
}

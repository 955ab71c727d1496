/// A key that computes its own 64-bit hash, which is the same in every run.
///
/// Dictionaries and sets use these bits instead of SipHash, which costs more than most properties spend on an event.
package protocol MixedKey: Hashable {
  /// Equal keys give equal bits.
  var mixed: UInt64 { get }
}

extension MixedKey {
  /// The requirement of `Hashable` through which the standard collections hash a key.
  package func _rawHashValue(seed: Int) -> Int { mixed.hashValue(seed: seed) }
}

extension UInt64 {
  /// Spreads every bit over all others (the finalizer of MurmurHash3).
  package var mixed: UInt64 {
    var z = self
    z = (z ^ (z >> 33)) &* 0xff51_afd7_ed55_8ccd
    z = (z ^ (z >> 33)) &* 0xc4ce_b9fe_1a85_ec53
    return z ^ (z >> 33)
  }

  /// Two numbers of 32 bits as one.
  package init(high: UInt32, low: UInt32) { self = UInt64(high) << 32 | UInt64(low) }

  /// Each table has its own seed, so that copying one into another does not fill the buckets in order.
  func hashValue(seed: Int) -> Int {
    Int(truncatingIfNeeded: (self ^ UInt64(truncatingIfNeeded: seed)).mixed)
  }
}

// These public types hash in the same way. They cannot take a public requirement from a protocol of the package.
extension ServerID {
  public func _rawHashValue(seed: Int) -> Int { UInt64(rawValue).hashValue(seed: seed) }
}

extension GroupID {
  public func _rawHashValue(seed: Int) -> Int { UInt64(rawValue).hashValue(seed: seed) }
}

extension FileID {
  public func _rawHashValue(seed: Int) -> Int { UInt64(rawValue).hashValue(seed: seed) }
}

extension ConfigurationID {
  public func _rawHashValue(seed: Int) -> Int { UInt64(rawValue).hashValue(seed: seed) }
}

extension NameID {
  public func _rawHashValue(seed: Int) -> Int { UInt64(rawValue).hashValue(seed: seed) }
}

extension SourcePosition {
  public func _rawHashValue(seed: Int) -> Int {
    (UInt64(high: file.rawValue, low: line).mixed ^ UInt64(state)).hashValue(seed: seed)
  }
}

extension Term {
  public func _rawHashValue(seed: Int) -> Int { rawValue.hashValue(seed: seed) }
}

extension PayloadHash {
  public func _rawHashValue(seed: Int) -> Int { rawValue.hashValue(seed: seed) }
}

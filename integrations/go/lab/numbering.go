package lab

// numbering decides whether the index fields of entries count as PrevLogIndex does.
//
// A leader may send entries that the follower already has, and rely on it to place them by their own indices.
// But such a field may also be unset, or count something else.
type numbering struct {
	// shift is the first entry's own index minus its place.
	shift     origin
	isForeign bool
	// payloads has the entries that were sent, by their index and term.
	payloads map[[2]int64]string
}

// rememberedMaximum limits the work for a long batch, most of whose entries were sent before.
const rememberedMaximum = 16

// place gives each entry of a request its index, in the lab's way of counting, and drops the entries up to prev.
// A follower that accepts the request has those already (Log Matching, §5.3).
func (n *numbering) place(v values, prev int64, entries []entryValues) []entryValues {
	if len(entries) == 0 {
		return nil
	}
	if !n.shift.isSet {
		n.shift.note(entries[0].Index - prev - 1)
		n.isForeign = entries[0].Index == 0 && prev >= 0
		n.payloads = map[[2]int64]string{}
	}
	n.isForeign = n.isForeign || !v.HasEntryIndex || !n.fits(prev, v.LogTerm, entries)
	placed := make([]entryValues, 0, len(entries))
	for i, entry := range entries {
		if entry.Index -= n.shift.value; n.isForeign {
			entry.Index = prev + 1 + int64(i)
		} else if i >= len(entries)-rememberedMaximum {
			n.payloads[[2]int64{entry.Index, entry.Term}] = entry.Payload
		}
		if entry.Index > prev {
			placed = append(placed, entry)
		}
	}
	return placed
}

// fits returns whether the entries' own indices rise, and whether those up to prev can be the entries at these indices.
func (n *numbering) fits(prev, prevTerm int64, entries []entryValues) bool {
	for i, entry := range entries {
		index := entry.Index - n.shift.value
		switch {
		case i > 0 && entry.Index <= entries[i-1].Index:
			return false
		case index > prev:
		case entry.Term > prevTerm, index == prev && entry.Term != prevTerm:
			return false
		default:
			if payload, isKnown := n.payloads[[2]int64{index, entry.Term}]; isKnown && payload != entry.Payload {
				return false
			}
		}
	}
	return true
}

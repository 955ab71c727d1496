package etcd

import (
	"encoding/binary"
	"reflect"

	"rafttrace"
	"rafttrace/internal/fields"
)

// The numbers of raft.proto, which stored logs keep stable.
const (
	entryNormal, entryConfChange, entryConfChangeV2 = 0, 1, 2    // EntryType
	addNode, removeNode, updateNode, addLearnerNode = 0, 1, 2, 3 // ConfChangeType
	changeType, changeNode                          = 2, 3       // the fields of ConfChange
	singleType, singleNode                          = 1, 2       // of ConfChangeSingle
	v2Transition, v2Changes                         = 1, 2       // of ConfChangeV2
)

// members is a raftpb.ConfState. Its learners include the outgoing voters that will become learners.
type members struct{ voters, outgoing, learners []uint64 }

func readMembers(confState reflect.Value) members {
	state := fields.Of(confState)
	if !state.Get("voters", "nodes").IsValid() {
		panic("rafttrace/etcd: got something other than a raftpb.ConfState")
	}
	ids := func(names ...string) []uint64 {
		if list := state.Get(names...); list.IsValid() {
			return append([]uint64(nil), list.Interface().([]uint64)...)
		}
		return nil
	}
	return members{ids("voters", "nodes"), ids("votersoutgoing"), append(ids("learners"), ids("learnersnext")...)}
}

func (m members) names() rafttrace.Configuration {
	for _, id := range m.outgoing {
		m.learners = without(m.learners, id)
	}
	return rafttrace.Configuration{Voters: names(m.voters), OutgoingVoters: names(m.outgoing), Learners: names(m.learners)}
}

// after returns the members that an entry asks for, and whether it could be read.
func (m members) after(entryType uint64, data []byte) (members, bool) {
	change, ok := decode(data)
	if !ok || entryType > entryConfChangeV2 {
		return m, false
	}
	if entryType == entryConfChange {
		return m.with(change.numbers[changeType], change.numbers[changeNode])
	}
	steps := change.parts[v2Changes]
	if change.numbers[v2Transition] != 0 || len(steps) > 1 {
		m.outgoing = m.voters
	} else if len(steps) == 0 {
		m.outgoing = nil
	}
	for _, data := range steps {
		step, ok := decode(data)
		if ok {
			m, ok = m.with(step.numbers[singleType], step.numbers[singleNode])
		}
		if !ok {
			return m, false
		}
	}
	return m, true
}

func (m members) with(kind, id uint64) (members, bool) {
	if id == 0 || kind == updateNode {
		return m, true
	}
	m.voters, m.learners = without(m.voters, id), without(m.learners, id)
	switch kind {
	case addNode:
		m.voters = append(m.voters, id)
	case addLearnerNode:
		m.learners = append(m.learners, id)
	default:
		return m, kind == removeNode
	}
	return m, true
}

// without returns a new list.
func without(ids []uint64, removed uint64) []uint64 {
	var rest []uint64
	for _, id := range ids {
		if id != removed {
			rest = append(rest, id)
		}
	}
	return rest
}

// protobuf has the fields of an encoded message by their numbers.
type protobuf struct {
	numbers map[uint64]uint64
	parts   map[uint64][][]byte
}

func decode(data []byte) (protobuf, bool) {
	const varint, lengthDelimited = 0, 2
	message := protobuf{map[uint64]uint64{}, map[uint64][][]byte{}}
	for len(data) > 0 {
		key, keySize := binary.Uvarint(data)
		if keySize <= 0 {
			return message, false
		}
		value, valueSize := binary.Uvarint(data[keySize:])
		if valueSize <= 0 {
			return message, false
		}
		data = data[keySize+valueSize:]
		switch field, wireType := key>>3, key&7; {
		case wireType == varint:
			message.numbers[field] = value
		case wireType == lengthDelimited && value <= uint64(len(data)):
			message.parts[field], data = append(message.parts[field], data[:value]), data[value:]
		default:
			return message, false
		}
	}
	return message, true
}

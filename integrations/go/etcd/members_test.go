package etcd

import "testing"

func TestUnreadableChangesAreNotGuessed(t *testing.T) {
	for name, data := range map[string]string{
		"cut key": "\x80", "no value": "\x08", "cut part": "\x12\x05\x08", "cut step": "\x12\x01\x08",
		"unknown wire type": "\x0d\x00", "unknown step": "\x12\x04\x08\x09\x10\x01",
	} {
		if result, ok := (members{voters: []uint64{1}}).after(entryConfChangeV2, []byte(data)); ok {
			t.Errorf("%s: got %v", name, result)
		}
	}
}

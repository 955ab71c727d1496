package rafttrace

import (
	"reflect"
	"sort"
)

// Configuration is the membership of a cluster, by the names that messages use. One without voters is not recorded.
type Configuration struct {
	Voters []string `json:"voters"`
	// OutgoingVoters are the old voters during joint consensus.
	OutgoingVoters []string `json:"outgoingVoters,omitempty"`
	Learners       []string `json:"learners,omitempty"`
}

// UseConfigurationsOnApply declares that a change of membership takes effect when it is committed or applied, rather than
// when it is appended. Call it before the first start.
func (r *Recorder) UseConfigurationsOnApply() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.configurationUse == "" {
		r.configurationUse = "onApply"
		r.writeDialect()
	}
}

// ProposedConfiguration records that a leader appends a change of membership at index.
// Call it before the first request that carries the entry, and never for an entry of another leader.
func (p *Process) ProposedConfiguration(index uint64, configuration Configuration) {
	if len(configuration.Voters) == 0 {
		return
	}
	p.recorder.mu.Lock()
	defer p.recorder.mu.Unlock()
	p.version++
	p.write(event{Event: "configurationProposed", Index: index, Configuration: configuration.sorted()})
}

// UsesConfiguration records that the server begins to count by a configuration, also after a truncation or a snapshot.
// index is that of its entry, or 0 if it is unknown. A call that repeats the previous one is dropped.
func (p *Process) UsesConfiguration(index uint64, configuration Configuration) {
	use := event{Event: "configurationInUse", Index: index, Configuration: configuration.sorted()}
	p.recorder.mu.Lock()
	defer p.recorder.mu.Unlock()
	if len(configuration.Voters) == 0 || reflect.DeepEqual(p.lastUse, use) {
		return
	}
	p.version++
	p.lastUse = use
	p.write(use)
}

func (c Configuration) sorted() *Configuration {
	for _, names := range []*[]string{&c.Voters, &c.OutgoingVoters, &c.Learners} {
		*names = append([]string(nil), *names...)
		sort.Strings(*names)
	}
	return &c
}

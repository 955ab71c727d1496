#include "BuiltInMappings.h"

#include "../EmbeddedFiles.h"

// In the order in which the mappings are tried.
static const embedded_file files[] = {
  {"etcd.yaml", (text){
#embed "Mappings/etcd.yaml"
  , 0}},
  {"hashicorp.yaml", (text){
#embed "Mappings/hashicorp.yaml"
  , 0}},
  {"hashicorp-json.yaml", (text){
#embed "Mappings/hashicorp-json.yaml"
  , 0}},
  {"dqlite.yaml", (text){
#embed "Mappings/dqlite.yaml"
  , 0}},
  {"pysyncobj.yaml", (text){
#embed "Mappings/pysyncobj.yaml"
  , 0}},
  {"braft.yaml", (text){
#embed "Mappings/braft.yaml"
  , 0}},
  {"cockroachdb.yaml", (text){
#embed "Mappings/cockroachdb.yaml"
  , 0}},
  {"dgraph.yaml", (text){
#embed "Mappings/dgraph.yaml"
  , 0}},
  {"dragonboat.yaml", (text){
#embed "Mappings/dragonboat.yaml"
  , 0}},
  {"incus.yaml", (text){
#embed "Mappings/incus.yaml"
  , 0}},
  {"jraft.yaml", (text){
#embed "Mappings/jraft.yaml"
  , 0}},
  {"kraft.yaml", (text){
#embed "Mappings/kraft.yaml"
  , 0}},
  {"kudu.yaml", (text){
#embed "Mappings/kudu.yaml"
  , 0}},
  {"logcabin.yaml", (text){
#embed "Mappings/logcabin.yaml"
  , 0}},
  {"mongodb.yaml", (text){
#embed "Mappings/mongodb.yaml"
  , 0}},
  {"nats.yaml", (text){
#embed "Mappings/nats.yaml"
  , 0}},
  {"nuraft.yaml", (text){
#embed "Mappings/nuraft.yaml"
  , 0}},
  {"openraft.yaml", (text){
#embed "Mappings/openraft.yaml"
  , 0}},
  {"ovsdb.yaml", (text){
#embed "Mappings/ovsdb.yaml"
  , 0}},
  {"rabbitmq.yaml", (text){
#embed "Mappings/rabbitmq.yaml"
  , 0}},
  {"ratis.yaml", (text){
#embed "Mappings/ratis.yaml"
  , 0}},
  {"redpanda.yaml", (text){
#embed "Mappings/redpanda.yaml"
  , 0}},
  {"scylladb.yaml", (text){
#embed "Mappings/scylladb.yaml"
  , 0}},
  {"tikv.yaml", (text){
#embed "Mappings/tikv.yaml"
  , 0}},
  {"zeebe.yaml", (text){
#embed "Mappings/zeebe.yaml"
  , 0}},
};

EXPORT_FILES(rt_mapping_file, files)

static const embedded_file causes = {"causes.yaml", (text){
#embed "causes.yaml"
  , 0}};

rt_mapping_file rt_cause_file(void) { return EXPORTED(rt_mapping_file, causes); }

static const embedded_file programs = {"programs.yaml", (text){
#embed "programs.yaml"
  , 0}};

rt_mapping_file rt_program_file(void) { return EXPORTED(rt_mapping_file, programs); }

static const embedded_file advice[] = {
  {"consul.yaml", (text){
#embed "Advice/consul.yaml"
  , 0}},
  {"etcd.yaml", (text){
#embed "Advice/etcd.yaml"
  , 0}},
  {"incus.yaml", (text){
#embed "Advice/incus.yaml"
  , 0}},
  {"k3s.yaml", (text){
#embed "Advice/k3s.yaml"
  , 0}},
  {"kafka.yaml", (text){
#embed "Advice/kafka.yaml"
  , 0}},
  {"kubeadm.yaml", (text){
#embed "Advice/kubeadm.yaml"
  , 0}},
  {"nats.yaml", (text){
#embed "Advice/nats.yaml"
  , 0}},
  {"nomad.yaml", (text){
#embed "Advice/nomad.yaml"
  , 0}},
  {"ovn.yaml", (text){
#embed "Advice/ovn.yaml"
  , 0}},
  {"rabbitmq.yaml", (text){
#embed "Advice/rabbitmq.yaml"
  , 0}},
  {"vault.yaml", (text){
#embed "Advice/vault.yaml"
  , 0}},
};

size_t rt_advice_file_count(void) { return sizeof advice / sizeof *advice; }

rt_mapping_file rt_advice_file_at(size_t index) { return EXPORTED(rt_mapping_file, advice[index]); }

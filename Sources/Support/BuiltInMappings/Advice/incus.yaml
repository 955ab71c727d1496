# The steps for Incus and LXD. Documentation/Mappings.md describes the keys.

data: the folder `database` in the data directory

advice:
  Unreachable:
    source: https://linuxcontainers.org/incus/docs/main/howto/cluster_manage/
    confirm: See which members are offline, with `incus cluster list` (LXD has `lxc cluster list`).
  NoLeader:
    source: https://linuxcontainers.org/incus/docs/main/howto/cluster_recover/
    confirm: Check that a majority of `incus admin cluster list-database` runs and is connected (LXD has `lxd cluster list-database`).

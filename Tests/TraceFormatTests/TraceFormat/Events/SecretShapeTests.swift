import Foundation
import RaftTraceTestSupport
import Testing
import TraceFormat

/// The credentials that each supported system prints or is configured with.
///
/// A secret is between « and ». Values are generated from placeholders, so that this file contains nothing that
/// looks like a credential: `‹a24›` is 24 letters and digits, `‹l16›` lowercase ones, `‹U20›` capitals, `‹x64›`
/// hexadecimal digits, `‹b32›` 32 bytes in Base64, `‹uuid›` a UUID, and `‹=text›` the text in Base64.
@Suite("The secrets of the supported systems")
struct SecretShapeTests {
  private static func expanded(_ template: String, _ random: inout SeededRandom) -> String {
    func text(_ alphabet: String, _ count: Int) -> String {
      let characters = Array(alphabet)
      return String((0..<count).map { _ in characters[Int(random.next() % UInt64(characters.count))] })
    }
    let small = "abcdefghijklmnopqrstuvwxyz"
    let digits = "0123456789"
    return template.replacing(/‹([^›]*)›/) { match -> String in
      let kind = match.1.first
      let count = Int(match.1.dropFirst()) ?? 0
      switch kind {
      case "a": return text(small + small.uppercased() + digits, count)
      case "l": return text(small + digits, count)
      case "U": return text(small.uppercased(), count)
      case "x": return text(digits + "abcdef", count)
      case "b":
        return Data((0..<count).map { _ in UInt8(truncatingIfNeeded: random.next()) }).base64EncodedString()
      case "u": return [8, 4, 4, 4, 12].map { text(digits + "abcdef", $0) }.joined(separator: "-")
      default: return Data(match.1.dropFirst().utf8).base64EncodedString()
      }
    }
  }

  private static func lines(_ table: String) -> [String] {
    table.split(separator: "\n").map(String.init).filter { !$0.hasPrefix("// ") }
  }

  @Test("A secret is masked, also inside JSON, and the rest of its line is kept", arguments: lines(secrets))
  func secret(_ template: String) {
    var random = SeededRandom(seed: 1)
    let plain = Self.expanded(template, &random)
    let nested = #"{"error":"\#(plain.replacing("\\", with: "\\\\").replacing("\"", with: "\\\""))"}"#
    // An indented line of a configuration file is recognized only at the start of a line.
    for marked in template.hasPrefix(" ") ? [plain] : [plain, nested] {
      let masked = marked.replacing(/«[^»]*»/, with: "[masked]")
      #expect(SecretMask.masked(marked.filter { !"«»".contains($0) }) == masked)
      #expect(SecretMask.masked(masked) == masked)
    }
  }

  @Test("Text that only resembles a secret stays readable", arguments: lines(harmless))
  func readable(_ template: String) {
    var random = SeededRandom(seed: 1)
    let line = Self.expanded(template, &random)
    #expect(SecretMask.masked(line) == line)
  }

  private static let secrets = #"""
    // etcd
    {"variable-name":"ETCD_DISCOVERY_PASSWORD","variable-value":"«‹a12›»"}
    {"variable-name": "ETCD_ROOT_PASSWORD", "variable-value": "«‹a12›»"}
    --discovery https://discovery.etcd.io/«‹x32›» --name a
    "discovery-url":"https://etcd.example/v2/keys/_etcd/registry/«‹uuid›»"
    GET /v2/keys/discovery/«‹x40›»/_config/size
    request "ID:7 Method:\"PUT\" Path:\"/1/db\" Val:\"«two words»\" PrevValue:\"«old»\" " took too long
    {ID:7 Method:PUT Path:/1/db Val:«‹a12›» Dir:false PrevValue: PrevIndex:0}
    ETCDCTL_USER=root:«‹a12›» etcdctl endpoint health
    ETCDCTL_USER: root:«‹a12›»
    etcdctl user add backup:«‹a12›»
    etcdctl --user=root:«123456» put a b
    ETCD_ROOT_PASSWORD=«‹a12›»
    {"msg":"invalid auth token","token":"«‹a16›.42»"}
    auth_user_add:<name:"bob" hashedPassword:"«‹b45›»" >
    stored $2a$«10$‹a53›» for bob
    // Hardware modules, scripts and webhooks
    seal "pkcs11" { slot = "0" pin = "«7731-317681»" }
    pkcs11:object=signer?pin-value=«‹a10›»
    openssl rsa -in peer.key -passin pass:«‹a12›»
    sshpass -p «‹a12›» scp snap.db backup:/srv
    ALTER USER app IDENTIFIED BY '«two words»' REPLACE '«‹a12›»'
    ALTER USER app IDENTIFIED BY «‹a12›»
    CREATE USER app IDENTIFIED WITH caching_sha2_password BY '«‹a12›»'
    Post "https://chat.example/api/webhooks/1122334455/«‹a60›»": timeout
    // k3s and kubeadm
    joining with «K10‹x64›::server:‹x32›» failed
    node-token is «K10‹x64›::‹l6›.‹l16›»
    k3s agent -t «‹a12›» --server https://10.0.0.1:6443
    K3S_AGENT_TOKEN=«‹a12›»
    --datastore-endpoint=mysql://k3s:«‹a12›»@tcp(db:3306)/k3s
    --etcd-s3-secret-key «‹a40›»
    --vpn-auth=name=tailscale,joinKey=«tskey-auth-‹a12›-‹a24›»
    kubeadm join 10.0.0.1:6443 --token «‹l6›.‹l16›» --discovery-token-ca-cert-hash sha256:‹x64›
    could not find a JWS signature for «‹l6›.‹l8›7k‹l6›»
    kubeadm join --control-plane --certificate-key «‹x64›»
    "tls.key":"«‹=-----BEGIN RSA PRIVATE KEY----- example example›»"
    cannot parse «‹=-----BEGIN EC PRIVATE KEY----- example example›» at all
    client-key-data: «‹b90›»
    bad block «MIIEvQIBADANBgkq‹b60›»
    bad block «MHcCAQEE‹b60›»
    EnvVar{Name:DB_PASSWORD,Value:«‹a12›»,ValueFrom:nil,}
    {"name":"VAULT_TOKEN","value":"«‹uuid›»"}
    .dockerconfigjson: «‹={"auths":{"r":{"password":"example"}}}›»
    // Consul and Nomad
    Request GET /v1/acl/info/«‹uuid›» from=10.0.0.1
    url=/v1/acl/destroy/«chosen-word»?dc=east
    next=%2Fv1%2Facl%2Fclone%2F«‹uuid›»
    tokens { initial_management = "«‹uuid›»" }
    acl { tokens { agent = "«‹a8›»" dns = "«‹uuid›»" } enabled = true } datacenter = "east"
    {"acl":{"tokens":{"default":"«‹uuid›»","replication":"«‹uuid›»"},"down_policy":"deny"}}
    Tokens:{Agent:«‹uuid›» Default:«‹uuid›»}
    tokens:map[agent:«‹uuid›»]
        agent = "«‹uuid›»"
        "master": "«‹uuid›»",
    acl.tokens.agent=«‹uuid›»
    consul acl set-agent-token agent «‹uuid›»
    ACL token «‹uuid›» not found
    SecretID:         «‹uuid›»
    encrypt = "«‹b32›»"
    consul keyring -install=«‹b32›»
    {"Keys":{"«‹b32›»":3},"NumNodes":3}
    nomad operator gossip keyring use «‹b16›»
    X-Nomad-Token: «‹uuid›»
    CONSUL_HTTP_AUTH=bob:«‹a8›»
    // Vault
    vault operator unseal «‹b33›»
    vault login «‹uuid›»
    {"keys":["«‹x66›»","«‹x66›»"],"keys_base64":["«‹b33›»"]}
    Recovery Key 3: «‹b33›»
    secret_id             «‹uuid›»
    Encoded Token    «‹a38›»
    OTP           «‹a28›»
    VAULT_HSM_PIN=«4711»
    bindpass="«‹a12›»"
    VAULT_TOKEN_ADMIN=«‹uuid›»
    // Kafka and Redpanda
    PlainLoginModule required user_admin="«‹a12›»";
    org.apache.kafka.common.security.plain.PlainLoginModule required username="admin" password="«a b»" user_bob="«b»" user_id="«c»";
        user_alice="«alice-secret»";
    ssl.keystore.password = «‹a12›»
    keytool -storepass «‹a12›» -keypass «‹a12›»
    basic.auth.user.info=app:«‹a12›»
    --add-config SCRAM-SHA-256=[iterations=8192,password=«‹a12›»]
    delegation token hmac «‹b64›»
    RP_BOOTSTRAP_USER=admin:«‹a12›»
    cloud_storage_secret_key:«‹a40›»
    rpk topic list -X user=admin -X pass=«‹a12›»
    KAFKA_CLIENT_PASSWORDS=«‹a8›,‹a8›»
    rpk security user create bob -p «‹a12›»
    // NATS
    jetstream { store_dir: /data, key: «‹a8›», prev_key: "«old words»" } key: orders
    {"jetstream":{"cipher":"aes","ek":"«word»"}}
    nats-server --pass «‹a12›» --auth «‹a8›»
    CONNECT {"user":"a","pass":"«‹a12›»","auth_token":"«‹a12›»","sig":"«‹a86›»"}
    users = [{user: a, pass: «‹a12›»}]
    nats-route://route:«‹a12›»@10.0.0.1:6222
    loaded «SU‹U56›» and «SX‹U56›»
    // RabbitMQ
    {amqp_params_network,<<"bob">>,<<"«‹a12›»">>,<<"/">>,"mq",5672}
    {amqp_params_direct,<<"bob"/utf8>>,{plaintext,<<"«‹a12›»">>},<<"/">>}
    {amqp_params_network,\n    <<"bob">>,\n    {encrypted,<<"«‹a12›»">>},<<"/">>}
    {amqp_params_network,"bob",<<«112,195,164»>>,<<"/">>}
    {'connection.start_ok',[],<<"PLAIN">>,<<0,98,111,98,0,«112,119,49»>>,<<"en_US">>}
    <<98,111,98,0,98,111,98,0,«112,119»,...>>
    <<0,10,5,80,76,65,73,78,0,0,0,5,0,98,0,«112,119,2,101,110»>>
    <<8,80,65,83,83,87,79,82,68,83,0,0,0,2,«112,119»>>
    // OVSDB
    "options":["map",[["psk","«‹a12›»"],["remote_ip","10.0.0.2"],["db_password", "«a b»"]]]
    options={psk="«‹a12›»", remote_ip="10.0.0.2"}
    rabbitmqctl add_user bob «‹a12›»
    rabbitmqctl -n rabbit@a change_password "bob" "«two words»"
    RABBITMQ_ERLANG_COOKIE=«‹U20›»
    RABBITMQ_DEFAULT_PASS: «‹a12›»
    cookie hash    : «‹b16›»
    {<<"PASSWORD">>,longstr,<<"«‹a12›»">>}
    #{<<"password">> => <<"«‹a12›»">>}
    amqp://app:«12,‹a8›»@mq/vhost
    PLAIN login refused: response <<0,"bob",0,"«‹a12›»">>
    // MongoDB
    mongoexport -u a -p «‹a12›»
    mongodb://app:«p@ss/‹a8›»@a:27017,b:27017/db?replicaSet=rs0
    mongosh -u root -p «‹a12›» --quiet
    db.auth("root", "«‹a12›»")
    db.createUser({user: "app", pwd: "«‹a12›»"})
    "storedKey":"«‹b20›»","serverKey":"«‹b20›»"
    // Incus, LXD and dqlite
    incus remote add a «‹={"client_name":"a","fingerprint":"00","secret":"example"}›»
    core.trust_password: «‹a12›»
    // CockroachDB, ScyllaDB, TiKV and Dgraph
    CREATE USER app WITH PASSWORD '«‹a12›»'
    BACKUP INTO 's3://b/p?AWS_SECRET_ACCESS_KEY=«‹a40›»&AWS_REGION=a'
    SET CLUSTER SETTING enterprise.license = '«crl-0-‹a40›»'
    hash SCRAM-SHA-256$«4096:‹b16›$‹b32›:‹b32›» rejected
    cqlsh -u cassandra -p «‹a12›»
    salted_hash=«$6$‹a16›$‹a40›»
    S3 { access_key: Some("«‹a20›»"), bucket: "b" }
    password: b"«‹a12›»"
    --security token=«‹a12›»;whitelist=10.0.0.0/8
    // SQL
    ALTER ROLE app WITH ENCRYPTED PASSWORD '«two words»' VALID UNTIL 'infinity'
    create role app login password E'«sunshine»'
    CREATE USER app PASSWORD $$«sun'shine»$$
    CREATE USER app WITH PASSWORD «sunshine»
    CREATE USER app ENCRYPTED PASSWORD «sunshine»;
    SET PASSWORD = '«sunshine»'
    SET PASSWORD FOR 'app'@'%' = '«sunshine»'
    set password for app = PASSWORD('«sunshine»')
    GRANT ALL ON a.* TO app IDENTIFIED BY PASSWORD '«*‹x40›»'
    create user app identified by "«sunshine»"
    alter user app identified by «sunshine» account unlock
    CREATE USER app IDENTIFIED WITH mysql_native_password AS '«*‹x40›»'
    CREATE USER app IDENTIFIED VIA ed25519 USING PASSWORD('«sunshine»')
    log=[{Term:1 Command:CREATE USER app IDENTIFIED BY «sunshine»}]
    log=[(1, 'CREATE USER app IDENTIFIED BY \'«sunshine»\'')]
    // Redis
    AUTH «sunshine»
    AUTH default «sunshine»
    AUTH user «pass»
    client sent AUTH «Hunter2x9» from 10.0.0.1
    received auth bob «Hunter2x9»
    HELLO 3 AUTH bob «sunshine» SETNAME worker
    hello 3 auth bob «sunshine»
    MIGRATE db 6379 "" 0 5000 AUTH2 bob «sunshine» KEYS a b
    cmd="auth «sunshine»" index=4
    {Term:1 Command:auth bob «testing» Index:4}
    [{1 auth «sunshine»} {1 get a}]
    [(1, 'auth «sunshine»'), (1, 'get a')]
    ["AUTH","«two words»"]
    ['auth', 'bob', '«sunshine»']
    [b'AUTH', b'«sunshine»']
    [auth, «sunshine»]
    {"cmd":"AUTH","args":["bob","«sunshine»"],"db":0}
    1700000000.1 [0 10.0.0.1:5123] "auth" "«sunshine»"
    *2\r\n$4\r\nAUTH\r\n$8\r\n«sunshine»\r\n
    CONFIG SET requirepass «sunshine»
    ["config","set","masterauth","«sunshine»"]
    requirepass «sunshine»
    ACL SETUSER bob on >«sunshine» +get
    // Keys with a secret's name in their path
    put secret/db «sunshine»
    [{Term:1 Command:put secret/prod/db «open sesame»} {Term:1 Command:put a 1}]
    SET passwords:«alice 123456»
    set app.secret.db "«two words»"
    ["put","/vault/secrets/db/main","«sunshine»"]
    ('set', 'secret:«db»', '«sunshine»')
    ('set', 'app:secrets:db', '«sunshine»')
    {"key":"secret/db","value":"«sunshine»"}
    {"value":«4711»,"key":"secret/door"}
    {Op:put Key:tokens/alice Value:«open sesame»}
    {"secret/db":"«sunshine»","a":"b"}
    map[secret/db:«sunshine» a:b]
    key=db_password_old value=«sunshine»
    put secret/db «{"user":"bob","conn":"a}b"}» index=4
    put secret/db «["a",{"b":1}]»
    {Op:Put Key:secret/db Value:«{"conn":"mango77"}»}
    {Op:Put Key:secret/db Value:«map[conn:mango77]»}
    {"op":"put","key":"secret/db","value":«{"conn":{"a":"mango77"}}»,"index":4}
    {"secret/db":«{"conn":"mango77"}»,"a":"b"}
    ('put', 'secret/db', «{'conn': 'mango77'}»)
    put secret/db «mango=77x»
    put secret/db «-mango77»
    [{1 put secret/db «mango:77x»} {1 get a}]
    put secret/db «postgres://h/mango77»
    cas secret/db «mangotree mangoleaf»
    {Term:1 Command:cas secret/db «a b» Index:4}
    ('cas', 'secret/db', «'mangotree', 'mangoleaf'»)
    HSET secret:db «user bob password mangotree»
    SETEX secret:db «60 mangotree»
    SETNX secret:db «mangotree»
    // Passwords that look like fields or options
    AUTH «mango=77x»
    AUTH «mango:77x»
    AUTH «mangoc2VjcA==»
    AUTH «-mango77»
    {Op:AUTH Args:[«mango77»]}
    write secret/db value=«mango77»
    AUTH «bob mango=77x»
    [{Term:1 Command:AUTH «mango=77x»} {Term:1 Command:get a}]
    grant select on a.* to app identified by «sunshine»
    // Passwords with spaces
    user=bob password=«open sesame» host=a
    password: «correct horse battery staple»
    (1, 'set password=«open sesame»')
    login with password=«sunshine» was rejected
    PGPASSWORD=«sunshine» psql orders
    // Nacos, Ozone and Zeebe
    nacos.core.auth.server.identity.value=«‹a12›»
    <name>ssl.server.keystore.password</name><value>«‹a12›»</value>
    ZEEBE_CLIENT_SECRET=«‹a32›»
    // Any program
    mysql -h db -P3306 -uroot -p«‹a8›!x» app
    docker login -u ci -p «‹a12›» registry.example.test
    mysqldump -p'«two words»' app
    ["/usr/bin/mariadb","-p«‹a12›»","app"]
    redis-cli -h cache -p 6379 -a «‹a12›» ping
    ["redis-cli","-a","«‹a12›»","ping"]
    jdbc:oracle:thin:app/«‹a12›»@//db:1521/orders
    jdbc:oracle:oci:app/"«p@ss»"@db
    Authorization: Digest username="bob", realm="r", nonce="‹x16›", uri="/", response="«‹x32›»", qop=auth
    redis://u:«2024/‹a10›»@db/0
    https://admin:«2024/secret»@etcd:2379/health
    dial root:«‹a12›»@10.0.0.1:4000
    next=postgres%3A%2F%2Fapp%3A«‹a12›»%40db
    q=password%3D«‹a12›»
    args password\u003d«‹a12›»
    password:«12345678»
    the password is «hunter2000».
    SECRET_KEY_BASE=«‹x64›»
    """#

  private static let harmless = #"""
    the member is identified by "n2.example.com"
    sshpass -f /etc/pw ssh -p 2223 backup
    cpu pin=3
    failed calling webhook at https://hook.example/validate/deployments
    failed to pin: connection refused
    user="system:serviceaccount:kube-system:default" verb=get
    User "system:node:worker-1" cannot get resource
    principal=User:ANONYMOUS super.users=User:admin user=User:bob
    docker run --user 1000:1000 mongo -p 27017:27017
    user=alice@10.0.0.1:5432 login: failed
    failed to get user: rpc error: code = Unavailable
    user_id="17" user_agent="curl/8.0" user_name="bob"
    --initial-cluster-token=‹uuid› page_token=‹a24›
    token_accessor=‹a24› token_ttl=768h token_type=service token_policies=["default"]
    --token-file /var/lib/rancher/k3s/server/token --password-file=/etc/app/passwords
    secret_name=etcd-client-certificate-2031
    tokens={-4069959284402364209, 812} num_tokens=256
    token -4069959284402364209 is owned by ‹uuid›
    tokens {} datacenter = "east"
    secrets:{name:"etcd-certs"} node="n1"
    ACL not found: accessorID=‹uuid›
    master=‹uuid› agent: started
    tls.key=/etc/kubernetes/pki/etcd/server.key client-key=/etc/ssl/Client-Key.pem
    key:"/registry/leases/kube-system/kube-controller-manager"
    {"key":"‹=/registry/pods/default/web-server-0›"}
    key /Local/RangeID/12/r/RaftLog/logIndex/Table/104/1/Max
    start_key: 7480000000000000FF1A5F728000000000FF0000010000000000FA
    snapshot checksum ‹b32› matches
    key not found in image sha256:‹x64›
    certificate ‹=-----BEGIN CERTIFICATE----- example example›
    clusterId=‹a22› directoryId=‹a22› key=a
    Server ID N‹U55› has no key
    event etcd-0.‹x16› and worker.‹x16› from server.internalnetwork1
    voters=1@kafka-1:9093,2@kafka-2:9093 node:rabbit@mq-1:25672
    http://vault:8200/v1/auth/userpass/login/bob@example.com
    https://registry:5000/etcd@sha256:‹x64›
    postgres://db:5432/app?user=bob@corp
    password authentication failed for user "bob"
    the password is incorrect, and the token is expired
    password encryption scram-sha-256 is required
    token AuthenticationTokenProvider started
    first pass: done
    secret "etcd-client-tls" not found
    failed to fetch token: Post "https://a"
    login=2031-03-04T05:06:07Z last_login: 05:06:07
    key TestSnapshotRPCWithTLS2AndACLsEnabledOnLeader failed
    rpk topic consume a -p 0
    seed=10.0.0.1 seeds: 10.0.0.2 seed 1234567890123456789
    seed: ‹uuid›
    Server$1$2.run and RaftServer$5$lambda
    rabbitmqctl add_user --help
    etcdctl member add n4 --peer-urls=http://10.0.0.4:2380
    vault login failed
    {"variable-name":"ETCD_NAME","variable-value":"n1"}
    https://discovery.etcd.io/new?size=3
    Method:"PUT" Path:"/0/version" Val:"3.5.0"
    /v1/acl/policy/‹uuid› /v1/acl/info/<hidden> /v1/acl/list
    {amqp_params_direct,<<"bob">>,none,<<"/">>}
    <<0,0,0,1>> <<10,0,0,1>> <0.61.0>
    "columns":["password","name","role"]
    mysql -p orders
    docker compose -p shop2 up
    jdbc:oracle:thin:@//db:1521/orders
    response="not found"
    mkdir -p /var/lib/mongo
    the peer is identified by ‹uuid›
    AUTH failed
    auth failed for user bob
    AUTH failed server01
    NOAUTH Authentication required.
    ERR AUTH <password> called without any password configured for the default user
    Unable to AUTH to MASTER
    INFO AUTH starting server
    the AUTH command is deprecated
    failed to auth server01
    {"logger":"auth","msg":"auth store opened"}
    {"msg":"auth disabled","modules":["auth","kv"]}
    [auth] user bob logged in
    ["etcdctl","auth","enable"]
    auth revision 12
    requirepass is not set
    CONFIG GET requirepass
    ALTER USER app PASSWORD EXPIRE
    ALTER USER app WITH PASSWORD NULL
    CREATE USER app IDENTIFIED BY RANDOM PASSWORD
    login with password failed
    open /run/secrets/db: no such file or directory
    failed to write /run/secrets/db because the disk is full
    GET /v1/secret/data/db HTTP/1.1
    key:"/registry/secrets/default/db" value_size:312
    builtin/logical/secrets/backend.go:123 +0x1a
    key=secret_name value=database
    log=[{Term:1 Command:{Op:Put Key:x Val:apple}}]
    Get "https://10.0.0.1:6443/api/v1/namespaces/kube-system/secrets/k3s-serving": dial tcp 10.0.0.1:6443
    Post "http://consul:8500/v1/acl/token/self": context deadline exceeded
    request "key:\"/registry/secrets/default/foo\" " with result "range_response_count:1 size:2841" took too long
    "PUT /v1/secret/data/app HTTP/1.1" 500 123
    failed to write secret/app context deadline exceeded
    ["etcd","--cert-file","/etc/secrets/server.crt","--name","infra1"]
    put secret/db index=4
    put token_count 12
    put token_bucket/rate mango
    put password_policy/min mango
    grant vote to peer identified by id 3
    cmd=AUTH db=0
    AUTH failed addr=10.0.0.1
    """#
}

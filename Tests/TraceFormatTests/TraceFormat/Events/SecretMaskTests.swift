import Testing
import TraceFormat

@Suite("Masking of secrets")
struct SecretMaskTests {
  /// Each secret is between « and ».
  @Test(
    "A secret is masked, and the rest of its line is kept",
    arguments: [
      "Root Token: «hvs.EXAMPLEEXAMPLE»", "revoked «s.EXAMPLE0exampleEXAMPLE00» now",
      "Unseal Key 1: «ab/c+EXAMPLE=»",
      "X-Consul-Token: «00000000-aaaa-bbbb-cccc-000000000000»", "Secret ID    = «00000000-aaaa»",
      "GET /v1/kv/a?token=«abc»&stale=1", "saw «eyJhbGciOiJub25lIn0.eyJhIjoxfQ.c2ln» expire",
      "Authorization: Bearer «example»", "sent Basic «dXNlcjpwdw==» twice",
      #"{"Authorization":["«Bearer abc»"]}"#,
      "id «AKIAEXAMPLEEXAMPLE00», aws_secret_access_key = «ex/AMPLE+1»", "clone with «ghp_EXAMPLEEXAMPLE»",
      "password=«p@ss,w&rd» user=a", "DB_PASSWORD='«two words»' x", "[{user: sys, password: «sys»}]",
      #"{"password":"«a\"b»","user":"a"}"#, #"{"log":"{\"password\":\"«a\\\"b»\",\"user\":\"a\"}\n"}"#,
      #"{"msg":"line\npassword=«abc»\nnext"}"#, "run --password «abc» --name a",
      #"["etcd","--token","«abc»","--name"]"#,
      "etcdctl --user root:«abc» get", #"{default_pass,<<"«guest»">>}"#, "erl -setcookie «ABC» -name a",
      "postgres://app:«p/a@ss»@db.example/app", "http://a:2380,http://u:«pw»@b:2380",
      "nats://«s3cret»@10.0.0.1:4222",
      #"password="«]abc123»" user=a"#, #"{"password":"«,abc»"}"#,
      "app:«pw»@tcp(db:3306)/x", "Cookie: «a=b; c=d»", "<password>«abc»</password>",
      #"a,"{""user"": ""b"", ""password"": ""«a\""b»"", ""next"": """"}",1"#,
      #"{"log":"a,\"{\"\"token\"\":\"\"«abc»\"\"}\""}"#, "PASSWORD '«it''s»' x",
      "q=%7B%22password%22%3A%22«abc»%22%7D", "{&quot;secret&quot;:&quot;«abc»&quot;}",
      #"{\x22password\x22:\x22«abc»\x22}"#, #"[password |-> "«abc»", token |-> n1]"#,
      "{key: db/password, op: put, value: «abc»}", #"{"value":"«a{b»","op":"put","key":"db/password"}"#,
      "key=a value=1 key=api_token ttl=5 value=«abc»", #"{:value "«abc»", :key "password"}"#,
      #"["put","db/password","«abc»"]"#, "put,db/password,«hunter2000»,5",
      "{put db/password «abc»}", #"["db/password" "«a b»"]"#,
      #"{"password":{"kind":"text","value":"«abc»"}}"#,
      #"{"pem":"-----BEGIN RSA PRIVATE KEY-----«\nAAAA\nBB==\n»-----END RSA PRIVATE KEY-----"}"#,
    ])
  func secret(_ marked: String) {
    let masked = marked.replacing(/«[^»]*»/, with: "[masked]")
    #expect(SecretMask.masked(marked.filter { !"«»".contains($0) }) == masked)
    #expect(SecretMask.masked(masked) == masked)
  }

  @Test(
    "An ordinary line is not changed",
    arguments: [
      #"{"initial-cluster-token":"etcd-cluster","auth-token":"simple","password":""}"#,
      "failed to renew token: permission denied", "cannot read password: unexpected end of input",
      "core: revoking token: accessor=abc", "simple token is not cryptographically signed",
      "Plaintext passwords detected, use nkeys or bcrypt", "basic authentication failed",
      "--- PASS: TestElection (1s)",
      "token=-4069959284402364209 token= user=a", "s.processInternalRaftRequest", "dial vault-secret-0:8200",
      "http://10.0.0.1:2380/a@b", "rabbit@host1 akka://system@host:2552", "Encrypt: Gossip: true", "PWD=/srv",
      #"{"msg":"enter password=","next":"a"}"#, #"put:<key:"k1" value_size:3>"#, "auth/simple_token.go:123",
      #"[{"value":"a","key":"b"},{"key":"password"},{"value":"c"}]"#, #"{"msg":"bad token","sha256sum":"a"}"#,
      "invalid token, server01 retries", #"["/a/password","/a/user"]"#,
      "cannot write /run/token because of it",
      #"{"msg":"enter password="}"#, "RequestHeader(apiKey=BEGIN_QUORUM_EPOCH, apiVersion=0, clientId=a)",
    ])
  func ordinary(_ line: String) { #expect(SecretMask.masked(line) == line) }

  @Test("A key in capitals is a secret outside of Kafka's request header")
  func keyInCapitals() { #expect(SecretMask.masked("apiKey=EXAMPLE, user=a") == "apiKey=[masked], user=a") }

  @Test("A password within a secret object is also a secret by itself")
  func withinObject() {
    let record = Array(#"put secret/db {"password":"Hunter2x9"}"#.utf8)
    let secrets = SecretSurvey.secrets(in: record).map { String(decoding: $0, as: UTF8.self) }
    #expect(secrets.contains("Hunter2x9"))
  }

  @Test("A secret is masked before a text is shortened")
  func shortening() {
    let text =
      String(repeating: "x", count: 40) + " https://a:" + String(repeating: "SECRET", count: 20) + "@h"
    let symbols = TraceSymbols()
    let bytes = Array(text.utf8)
    let detail = symbols.detail(bytes.span).map { symbols[$0] }
    let command = symbols.text(of: symbols.payloadTexts.digest(command: bytes.span))
    for shown in [ReadingError.quote(text), detail, command] {
      #expect(shown?.contains("SEC") == false)
      #expect(shown?.contains("https://a:[masked]@") == true)
    }
  }

  @Test("Names that differ only in a secret stay different")
  func names() {
    let symbols = TraceSymbols()
    let shown = ["token=first", "token=second"].map { symbols[symbols.name($0)] }
    #expect(shown[0] != shown[1] && shown.allSatisfy { $0.hasPrefix("token=[masked]") })
  }

  @Test(
    "A secret is masked if an earlier line announces it",
    arguments: [
      ["{amqp_params_network,", #"    <<"bob">>,"#, #"    <<"«example»">>,<<"/">>,"#],
      [#"{amqp_params_direct,<<"bob">>,"#, #"10:00:00 [error] <0.6.0>     <<"«example»">>,<<"/">>,"#],
      ["<<0,98,111,", "10:00:00 [error] <0.6.0>     98,0,«112,119»,", "    «49,50»>>,"],
      [#"{"log":"  password:\n"}"#, #"{"log":"    «example»\n"}"#, #"{"log":"ready\n"}"#],
      [#"{"log":"{amqp_params_network,<<\"bob\">>,\n"}"#, #"{"log":"  <<\"«example»\">>,<<\"/\">>,\n"}"#],
      ["password: «|»", "  «example»"],
      ["Enter password:", "2031-03-04 10:00:00 ready"],
      ["jetstream {", "  cipher: aes", #"  key: "«example»""#, "}", "key: orders"],
    ])
  func severalLines(_ lines: [String]) {
    var quoted = QuotedLines()
    for line in lines {
      let bytes = Array(line.filter { !"«»".contains($0) }.utf8)
      let shown = String(decoding: quoted.quotation(of: bytes.span), as: UTF8.self)
      #expect(shown == line.replacing(/«[^»]*»/, with: "[masked]"))
    }
  }

  @Test("All lines of a private key are masked, even if its first line is not quoted")
  func privateKey() {
    var quoted = QuotedLines()
    let begin = Array("-----BEGIN PRIVATE KEY-----".utf8)
    quoted.skip(begin.span)
    let shown = ["10:00:00 ab+/c==", "-----END PRIVATE KEY-----", "ready"].map { line in
      let bytes = Array(line.utf8)
      return String(decoding: quoted.quotation(of: bytes.span), as: UTF8.self)
    }
    #expect(shown == ["10:00:00 [masked]", "-----END PRIVATE KEY-----", "ready"])
  }
}

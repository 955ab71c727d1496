import Testing
import TraceFormat

@Suite("The search of the input for secrets")
struct SecretSurveyTests {
  private static let value = "Qk7x9Zr2Wm4Tb8Yh"

  private static let names = """
    password passwords passwd passphrase passwordHash salted_hash requirepass masterauth storepass keypass bindpass \
    default_pass hsm_pin userPin pin-value jetstream_key REDISCLI_AUTH token tokens secret secret_id credential \
    credentials jwt api_key accessKey access_key_id private_key unseal_keys initial_management agent_recovery \
    identity.value signature encrypt key_data keys_b64 keys_base64 keys_hex cookie_hash tls_key hmac nkey_seed license \
    otp authorization cookie pass pwd pw pin auth sig psk secrets/db
    """.split(separator: " ").map { "\($0)=VALUE" }

  private static let commands = [
    "password:\n  VALUE", "token: |\n\n  VALUE\n", "user=root:VALUE", "creds=root:VALUE", "login=root:VALUE",
    #"{"pw":"VALUE"}"#, "postgres://app:VALUE@db",
    "rabbitmqctl add_user a VALUE", "rabbitmqadmin -p VALUE", "mongosh -p VALUE", "cqlsh -p VALUE",
    "rpk -p VALUE",
    "mysql -pVALUE", "mariadb -pVALUE", "redis-cli -a VALUE", "valkey-cli -a VALUE", "docker login -p VALUE",
    "podman login -p VALUE", "nerdctl login -p VALUE", "etcdctl role add a:VALUE", "k3s agent -t VALUE",
    "rke2 agent -t VALUE", "vault unwrap VALUE", "bao unwrap VALUE", "sshpass -p VALUE", "AUTH VALUE",
    #"$4\r\nAUTH\r\n$16\r\nVALUE"#, "ACL SETUSER a >VALUE", "IDENTIFIED BY 'VALUE'", "sent Bearer VALUE",
    #"{amqp_params_network,"a","VALUE"}"#, "jdbc:oracle:thin:a/VALUE@db", #"PlainLoginModule user_a="VALUE""#,
  ]

  private func found(in text: String) -> [String] {
    SecretSurvey.secrets(in: Array(text.utf8)).map { String(decoding: $0, as: UTF8.self) }
  }

  @Test("The quick search misses no name, at any offset", arguments: names + commands)
  func name(_ template: String) {
    for offset in 0..<20 {
      let text = String(repeating: "\n", count: offset) + template.replacing("VALUE", with: Self.value)
      #expect(found(in: text).first == Self.value, "at \(offset)")
    }
  }

  @Test("Records that differ only in their digits each give their secret")
  func digits() {
    #expect(found(in: "password=abc1\npassword=abc2\n") == ["abc1", "abc2"])
  }
}

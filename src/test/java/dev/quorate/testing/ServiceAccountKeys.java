package dev.quorate.testing;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.net.URI;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** Creates keys of a Google service account for a stub of the token service. */
public final class ServiceAccountKeys {
  private static final String PRIVATE_KEY = generatePrivateKey();

  private ServiceAccountKeys() {}

  private static String generatePrivateKey() {
    try {
      var generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2048);
      return "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
          .formatted(
              Base64.getEncoder()
                  .encodeToString(generator.generateKeyPair().getPrivate().getEncoded()));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the content of a key file. */
  public static String create(URI tokenService) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("type", "service_account")
        .put("project_id", "example")
        .put("private_key_id", "1")
        .put("private_key", PRIVATE_KEY)
        .put("client_email", "backups@example.test")
        .put("client_id", "1")
        .put("token_uri", tokenService.toString())
        .toString();
  }

  /** Returns the response of a token service. Azure's has the same format. */
  public static String tokenResponse(String token, int seconds) {
    return "{\"access_token\": \"%s\", \"expires_in\": %d, \"token_type\": \"Bearer\"}"
        .formatted(token, seconds);
  }
}

package dev.quorate.tenant.credential;

import dev.quorate.ensemble.certificate.LockoutCheck;
import dev.quorate.model.kubernetes.ResourceKeys;
import java.security.GeneralSecurityException;
import java.util.Map;

/**
 * The decoded data of the Secrets from which users get their certificate and the CAs to trust.
 *
 * @param cas the ensemble's CA Secret
 * @param members the members' TLS Secret
 * @param clients the TLS Secret for clients
 */
public record CaSecrets(
    Map<String, String> cas, Map<String, String> members, Map<String, String> clients)
    implements CredentialIssuer.CaReader {

  public static final CaSecrets NONE = new CaSecrets(Map.of(), Map.of(), Map.of());

  @Override
  public ClientCertificateIssuer.CaMaterial read() throws GeneralSecurityException {
    return new ClientCertificateIssuer.CaMaterial(
        LockoutCheck.readCas(cas, members, clients).toSecretData(),
        members.getOrDefault(ResourceKeys.SERVER_CA, ""));
  }

  @Override
  public String toString() {
    return "CaSecrets" + cas.keySet();
  }
}

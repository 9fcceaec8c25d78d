package dev.faultline.program.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.HexFormat;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;

/** Generates a key and a certificate for the host n2, the same on every node. */
final class SelfSigned {
  static final String PASSWORD = "password";

  // The tags of DER.
  private static final int INTEGER = 2;
  private static final int BIT_STRING = 3;
  private static final int OID = 6;
  private static final int UTC_TIME = 0x17;
  private static final int SEQUENCE = 0x30;

  private static final String SHA256_WITH_RSA = "2a864886f70d01010b";
  private static final String SHA256_WITH_ECDSA = "2a8648ce3d040302";

  private SelfSigned() {}

  /** Returns a context that presents and trusts the certificate. */
  static SSLContext context(String algorithm) throws Exception {
    KeyStore store = keyStore(algorithm);
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, PASSWORD.toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  /** Takes RSA or EC. The RSA key is short and the store is JKS, because both are fast. */
  @SuppressWarnings("InsecureCryptoUsage")
  static KeyStore keyStore(String algorithm) throws Exception {
    boolean isRsa = algorithm.equals("RSA");
    SecureRandom random = SecureRandom.getInstance("SHA1PRNG");
    random.setSeed(1);
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(isRsa ? 1024 : 256, random);
    KeyPair pair = generator.generateKeyPair();

    byte[] name = new X500Principal("CN=n2").getEncoded();
    byte[] signedWith =
        der(
            SEQUENCE,
            der(OID, HexFormat.of().parseHex(isRsa ? SHA256_WITH_RSA : SHA256_WITH_ECDSA)));
    byte[] validity =
        der(
            SEQUENCE,
            der(UTC_TIME, "600101000000Z".getBytes(UTF_8)),
            der(UTC_TIME, "490101000000Z".getBytes(UTF_8)));
    byte[] body =
        der(
            SEQUENCE,
            der(INTEGER, new byte[] {1}),
            signedWith,
            name,
            validity,
            name,
            pair.getPublic().getEncoded());
    Signature signature = Signature.getInstance(isRsa ? "SHA256withRSA" : "SHA256withECDSA");
    signature.initSign(pair.getPrivate(), random);
    signature.update(body);
    byte[] encoded =
        der(SEQUENCE, body, signedWith, der(BIT_STRING, new byte[1], signature.sign()));
    Certificate[] chain = {
      CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded))
    };

    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setKeyEntry("n2", pair.getPrivate(), PASSWORD.toCharArray(), chain);
    return store;
  }

  private static byte[] der(int tag, byte[]... parts) {
    int length = Stream.of(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (length > 255) {
      out.write(0x82);
      out.write(length >> 8);
    } else if (length > 127) {
      out.write(0x81);
    }
    out.write(length);
    Stream.of(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }
}

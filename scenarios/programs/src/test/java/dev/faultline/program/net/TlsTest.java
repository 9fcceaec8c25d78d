package dev.faultline.program.net;

import static dev.faultline.program.InGuest.TWO_NODES;
import static dev.faultline.program.InGuest.host;
import static dev.faultline.program.InGuest.pattern;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsServer;
import dev.faultline.program.GuestTest;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;

/** The bytes between the nodes are in the fingerprint, so keys and nonces must repeat too. */
@Tag("system")
class TlsTest {

  @GuestTest(TWO_NODES)
  void socketsWithEllipticCurves() throws Exception {
    echo(SelfSigned.context("EC"));
  }

  @GuestTest(TWO_NODES)
  void socketsWithRsaKeysFromSystemProperties() throws Exception {
    try (OutputStream out = new FileOutputStream("keys")) {
      SelfSigned.keyStore("RSA").store(out, SelfSigned.PASSWORD.toCharArray());
    }
    System.setProperty("javax.net.ssl.keyStore", "keys");
    System.setProperty("javax.net.ssl.keyStorePassword", SelfSigned.PASSWORD);
    System.setProperty("javax.net.ssl.trustStore", "keys");
    echo(SSLContext.getDefault());
  }

  /** Authenticates both ends. The second connection of each version resumes the session. */
  private static void echo(SSLContext context) throws IOException {
    SSLServerSocket listener =
        (SSLServerSocket) context.getServerSocketFactory().createServerSocket(7);
    listener.setNeedClientAuth(true);
    for (String version : List.of("TLSv1.2", "TLSv1.2", "TLSv1.3", "TLSv1.3")) {
      if (host().equals("n2")) {
        try (Socket socket = listener.accept()) {
          socket.getOutputStream().write(socket.getInputStream().readNBytes(20_000));
        }
      } else {
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("n2", 7)) {
          socket.setEnabledProtocols(new String[] {version});
          socket.getOutputStream().write(pattern(20_000));
          assertThat(socket.getInputStream().readAllBytes()).isEqualTo(pattern(20_000));
          assertThat(socket.getSession().getProtocol()).isEqualTo(version);
        }
      }
    }
  }

  @GuestTest({TWO_NODES, "duration=10s"})
  void httpsOverSslEngines() throws Exception {
    SSLContext context = SelfSigned.context("EC");
    if (host().equals("n2")) {
      HttpsServer server = HttpsServer.create(new InetSocketAddress(443), 0);
      server.setHttpsConfigurator(new HttpsConfigurator(context));
      server.createContext(
          "/",
          exchange -> {
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream out = exchange.getResponseBody()) {
              out.write(((HttpsExchange) exchange).getSSLSession().getProtocol().getBytes(UTF_8));
            }
          });
      server.start();
      return;
    }
    URI uri = URI.create("https://n2/");
    for (String version : List.of("TLSv1.2", "TLSv1.3")) {
      HttpClient client =
          HttpClient.newBuilder()
              .sslContext(context)
              .sslParameters(new SSLParameters(null, new String[] {version}))
              .build();
      assertThat(
              client
                  .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                  .body())
          .isEqualTo(version);
    }
    assertThatThrownBy(() -> uri.toURL().openStream()).isInstanceOf(SSLHandshakeException.class);
    HttpsURLConnection.setDefaultSSLSocketFactory(context.getSocketFactory());
    assertThat(uri.toURL().openStream()).hasContent("TLSv1.3");
  }
}

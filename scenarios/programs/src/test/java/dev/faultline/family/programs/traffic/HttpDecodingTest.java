package dev.faultline.family.programs.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpDecodingTest {
  private static final String DECOY = "HTTP/1.1 500 No\r\n";

  private final FakeConnection connection = new FakeConnection();

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 1_000})
  void pipelinedRequestsGetTheirStatusHoweverTheyAreSplit(int size) {
    String requests =
        "POST /a HTTP/1.1\r\nContent-Length: 17\r\n\r\nGET /x HTTP/1.1\r\n"
            + "HEAD /b HTTP/1.1\r\n\r\nGET /c HTTP/1.1\r\n\r\nGET /d HTTP/1.1\r\n\r\n";
    String responses =
        "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 201 Created\r\nTransfer-Encoding: chunked\r\n\r\n"
            + ("11;x=y\r\n" + DECOY + "\r\n0\r\nTrailer: 1\r\n\r\n")
            + "HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\nHTTP/1.1 204\r\n\r\n"
            + ("HTTP/1.0 404 Not Found\r\n\r\n" + DECOY);
    for (int at = 0; at < requests.length(); at += size) {
      connection.client(requests.substring(at, Math.min(requests.length(), at + size)));
    }
    for (int at = 0; at < responses.length(); at += size) {
      assertThat(
              connection.server(responses.substring(at, Math.min(responses.length(), at + size))))
          .doesNotContain("500", "socket");
    }

    assertThat(connection.sentences())
        .containsExactly(
            "POST /a -> 201 Created",
            "HEAD /b -> 200 OK",
            "GET /c -> 204",
            "GET /d -> 404 Not Found");
  }

  @Test
  void credentialsAreNotShown() {
    assertThat(
            connection.client(
                "GET http://a:hunter2@n2/x?key=k1&Password=hunter2&access_token=hunter2&author=b",
                " HTTP/1.1\r\nCookie: hunter2\r\nAuthorization: Basic "))
        .isEqualTo("GET http://a:***@n2/x?key=k1&Password=***&access_token=***&author=b");
    assertThat(connection.client("hunter2\r\n\r\n")).isEqualTo("11 bytes of HTTP GET");
    assertThat(connection.server("HTTP/1.1 200 OK\r\nSet-Cookie: hunter2\r\n\r\n"))
        .isEqualTo("HTTP GET -> 200 OK");
  }

  @Test
  void anUpgradedConnectionShowsBytes() {
    connection.client("GET /ws HTTP/1.1\r\n\r\n");

    assertThat(connection.server("HTTP/1.1 101 Switching\r\n\r\n")).endsWith("101 Switching");
    assertThat(connection.client("frame")).endsWith("bytes=5, text=frame]");
  }

  @Test
  void aRequestWithAMalformedResponseIsNotCalledUnanswered() {
    connection.client("GET / HTTP/1.1\r\n\r\n");

    assertThat(connection.server("nonsense\n")).endsWith("text=nonsense.]");
    assertThat(connection.sentences()).singleElement().asString().endsWith("is not decoded");
  }

  @Test
  void aVeryLongTargetIsCut() {
    assertThat(connection.client("GET /", "a".repeat(100_000), " HTTP/1.1\r\n\r\n"))
        .startsWith("GET /aaa")
        .hasSize(ShownText.MAX_TEXT);
  }

  @Test
  void anotherProtocolKeepsItsPreview() {
    assertThat(connection.client("GET k1\r\n")).isEqualTo("Data[socket=7, bytes=8, text=GET k1..]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Authorization: Basic hunter2",
        "proxy-authorization:hunter2",
        "Set-Cookie: id=hunter2",
        "{\"password\": \"hunter2\"}",
        "/login?pwd=hunter2",
        "/login?user[password]=hunter2",
        "W.Bearer hunter2",
        "ALTER ROLE a PASSWORD 'hunter2'",
        "amqp://guest:hunter2@n2",
        "p\0\0\0\fhunter2\0",
        "*2\r\n$4\r\nAUTH\r\n$7\r\nhunter2\r\n"
      })
  void aPreviewEndsAtASecret(String bytes) {
    assertThat(connection.server(bytes)).endsWith("***]").doesNotContain("hunter2");
  }
}

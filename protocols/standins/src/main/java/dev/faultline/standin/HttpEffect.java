package dev.faultline.standin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A request that has taken effect in the stand-in {@link Http}. Its repetitions with the same
 * idempotency key are no further effects.
 */
@API(status = API.Status.STABLE)
public final class HttpEffect {
  static final String LIST_PATH = "/_effects";

  private static final int TIMEOUT_MILLIS = 5000;

  private final long id;
  private final String method;
  private final String path;
  private final Optional<String> idempotencyKey;
  private final String body;

  public HttpEffect(
      long id, String method, String path, Optional<String> idempotencyKey, String body) {
    this.id = id;
    this.method = method;
    this.path = path;
    this.idempotencyKey = idempotencyKey;
    this.body = body;
  }

  /** Returns its number, from 1 on, which a route's body names as <code>${id}</code>. */
  public long id() {
    return id;
  }

  public String method() {
    return method;
  }

  /** Returns the path, with the query if there is one. */
  public String path() {
    return path;
  }

  public Optional<String> idempotencyKey() {
    return idempotencyKey;
  }

  public String body() {
    return body;
  }

  /**
   * Returns all effects so far, in their order.
   *
   * @param baseUrl the address of the stand-in, such as {@code http://n3:8080}
   */
  public static List<HttpEffect> fetchAll(String baseUrl) throws IOException {
    URLConnection connection = URI.create(baseUrl).resolve(LIST_PATH).toURL().openConnection();
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    try (InputStream in = connection.getInputStream()) {
      byte[] content = in.readAllBytes();
      // URLConnection does not report a response that was cut off.
      if (content.length < connection.getContentLength()) {
        throw new IOException("the list of effects is incomplete");
      }
      return new String(content, UTF_8).lines().map(HttpEffect::decode).toList();
    }
  }

  /** Returns one line, for the log and for the list. */
  String encode() {
    return Stream.of(String.valueOf(id), method, path, idempotencyKey.orElse(""), body)
        .map(field -> URLEncoder.encode(field, UTF_8))
        .collect(Collectors.joining(" "));
  }

  static HttpEffect decode(String line) {
    List<String> fields =
        Stream.of(line.split(" ", -1)).map(field -> URLDecoder.decode(field, UTF_8)).toList();
    return new HttpEffect(
        Long.parseLong(fields.get(0)),
        fields.get(1),
        fields.get(2),
        Optional.of(fields.get(3)).filter(key -> !key.isEmpty()),
        fields.get(4));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof HttpEffect that
        && id == that.id
        && method.equals(that.method)
        && path.equals(that.path)
        && idempotencyKey.equals(that.idempotencyKey)
        && body.equals(that.body);
  }

  @Override
  public int hashCode() {
    return Objects.hash(id, method, path, idempotencyKey, body);
  }

  @Override
  public String toString() {
    return "HttpEffect[id="
        + id
        + ", method="
        + method
        + ", path="
        + path
        + ", idempotencyKey="
        + idempotencyKey
        + ", body="
        + body
        + "]";
  }
}

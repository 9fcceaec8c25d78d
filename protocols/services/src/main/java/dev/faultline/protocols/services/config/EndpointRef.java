package dev.faultline.protocols.services.config;

import dev.faultline.values.AsText;
import java.util.Optional;

/** An endpoint as {@code service/endpoint}; the service alone names its only endpoint. */
@AsText(what = "an endpoint such as db/query", pattern = EndpointRef.PATTERN)
public record EndpointRef(String service, Optional<String> endpoint) {

  static final String PATTERN = "^[^/ ]+(/[^/ ]+)?$";

  public static EndpointRef parse(String text) {
    if (!text.matches(PATTERN)) {
      throw new IllegalArgumentException(
          "expected an endpoint such as db/query, got '" + text + "'");
    }
    int slash = text.indexOf('/');
    return slash < 0
        ? new EndpointRef(text, Optional.empty())
        : new EndpointRef(text.substring(0, slash), Optional.of(text.substring(slash + 1)));
  }

  @Override
  public String toString() {
    return service + endpoint.map(name -> "/" + name).orElse("");
  }
}

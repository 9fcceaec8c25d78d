package com.example.orders;

import dev.faultline.program.ClientAdapter;
import dev.faultline.service.CustomOperation;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/** Sends a request for each operation of the workload, and returns the status of its response. */
public final class OrderClient implements ClientAdapter<CustomOperation, String> {
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String orders;

  /** Takes the host names of the servers. */
  public OrderClient(List<String> servers) {
    orders = "http://" + servers.getFirst() + ":8080/orders/";
  }

  @Override
  public String invoke(CustomOperation operation) throws Exception {
    HttpRequest.Builder request =
        switch (operation.name()) {
          case "place" -> place(operation.requestId(), new Random(operation.seed()));
          case "list" -> HttpRequest.newBuilder(URI.create(orders + "unpaid"));
          default -> throw new AssertionError("not in workload.mix: " + operation);
        };
    request.timeout(Duration.ofSeconds(4));
    int status = http.send(request.build(), BodyHandlers.discarding()).statusCode();
    if (status >= 500) {
      // After an exception, Faultline assumes that the operation may or may not have taken effect.
      throw new IOException("status " + status);
    }
    return String.valueOf(status);
  }

  private HttpRequest.Builder place(String id, Random random) {
    String body =
        "{\"sku\": \"%s\", \"quantity\": %d}"
            .formatted(random.nextInt(5) == 0 ? "coffee" : "tea", random.nextInt(1, 4));
    return HttpRequest.newBuilder(URI.create(orders + id))
        .header("Content-Type", "application/json")
        .PUT(BodyPublishers.ofString(body));
  }
}

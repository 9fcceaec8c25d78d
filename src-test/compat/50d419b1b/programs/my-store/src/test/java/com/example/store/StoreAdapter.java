package com.example.store;

import dev.faultline.program.ClientAdapter;
import dev.faultline.program.OperationFailedException;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Optional;

/** Performs the operations of Faultline's service "kv" with an ordinary HTTP client. */
public final class StoreAdapter implements ClientAdapter<KvOperation, KvResult> {
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String host;

  /** Takes the host names of the servers. */
  public StoreAdapter(List<String> servers) {
    host = servers.getFirst();
  }

  @Override
  public KvResult invoke(KvOperation operation) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(new URI("http", host + ":8080", "/" + operation.key(), null, null));
    return switch (operation) {
      case KvOperation.Get get -> {
        HttpResponse<String> response = send(request.GET(), 200, 404);
        yield new KvResult.Found(
            response.statusCode() == 200 ? Optional.of(response.body()) : Optional.empty());
      }
      case KvOperation.Put put -> {
        send(request.PUT(BodyPublishers.ofString(put.value())), 200);
        yield new KvResult.Written();
      }
      case KvOperation.Append append -> {
        send(request.POST(BodyPublishers.ofString(append.value())), 200);
        yield new KvResult.Written();
      }
      case KvOperation.CompareAndSet swap -> {
        request.header("If-Match", swap.expected()).PUT(BodyPublishers.ofString(swap.value()));
        yield new KvResult.Swapped(send(request, 200, 412).statusCode() == 200);
      }
    };
  }

  private HttpResponse<String> send(HttpRequest.Builder request, Integer... expectedStatuses)
      throws Exception {
    try {
      HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
      if (!List.of(expectedStatuses).contains(response.statusCode())) {
        throw new IOException("status " + response.statusCode());
      }
      return response;
    } catch (ConnectException e) {
      // Nothing was sent. After any other exception, the operation may have taken effect.
      throw new OperationFailedException("cannot connect");
    }
  }
}

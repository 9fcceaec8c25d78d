package dev.faultline.cli;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.output.support.InterruptHandler;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A command with {@code --watch} on its own thread. Closing it presses Ctrl-C. */
final class RunningWatch implements InterruptHandler, AutoCloseable {
  static final long TIMEOUT_SECONDS = 300;

  private static final Pattern WATCHING = Pattern.compile("watching +(http://\\S+) .*\\R");

  private final BlockingQueue<String> rounds = new LinkedBlockingQueue<>();
  private final CompletableFuture<Integer> code;
  private volatile boolean interrupted;
  private volatile URI address;

  RunningWatch(Shell shell, String... arguments) {
    StringWriter terminal =
        new StringWriter() {
          @Override
          public void flush() {
            Matcher end = WATCHING.matcher(toString());
            if (end.find()) {
              address = URI.create(end.group(1));
              String round = toString();
              getBuffer().setLength(0);
              rounds.add(round);
            }
          }
        };
    String[] all = Stream.concat(Stream.of(arguments), Stream.of("--watch")).toArray(String[]::new);
    code =
        CompletableFuture.supplyAsync(
            () -> shell.with(this).run(terminal, terminal, all).code(),
            work -> Thread.ofPlatform().daemon().start(work));
    var unused =
        code.whenComplete((exit, thrown) -> rounds.add("ended with " + exit + ": " + terminal));
  }

  /** Waits for the end of the next run, and returns what was printed since the previous one. */
  String next() throws InterruptedException {
    String round = rounds.poll(TIMEOUT_SECONDS, SECONDS);
    assertThat(round).containsPattern(WATCHING);
    return round;
  }

  URI address() {
    return address;
  }

  HttpResponse<byte[]> get(String path) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(address.resolve(path)).build(),
          HttpResponse.BodyHandlers.ofByteArray());
    }
  }

  /** Presses Ctrl-C, and returns the exit code. */
  int stop() {
    interrupted = true;
    return code.orTimeout(TIMEOUT_SECONDS, SECONDS).join();
  }

  @Override
  public void close() {
    stop();
  }

  @Override
  public void listen() {}

  @Override
  public boolean happened() {
    return interrupted;
  }
}

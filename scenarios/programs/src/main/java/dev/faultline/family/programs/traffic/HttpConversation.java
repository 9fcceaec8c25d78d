package dev.faultline.family.programs.traffic;

import dev.faultline.family.programs.traffic.HttpMessageReader.Body;
import dev.faultline.program.wire.TrafficSecrets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Pairs HTTP/1 requests with their status. Headers and bodies hold secrets, so none is shown. */
final class HttpConversation implements Conversation {
  private static final Pattern OPENING = Pattern.compile("[A-Z]{3,16} (?:/|https?://|\\* HTTP/1)");

  /** The version is missing from a line that was too long. */
  private static final Pattern REQUEST =
      Pattern.compile("([A-Z]{3,16}) (?:(\\S++) HTTP/1\\.[01]|(\\S{8000,}+))");

  private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (([1-5]\\d\\d)(?: .*)?)");

  private final Transcript transcript;
  private final HttpMessageReader requests = new HttpMessageReader(new Requests());
  private final HttpMessageReader responses = new HttpMessageReader(new Responses());
  private final Deque<Request> open = new ArrayDeque<>();

  private record Request(String method, Exchange exchange) {}

  HttpConversation(Transcript transcript) {
    this.transcript = transcript;
  }

  static boolean opens(String bytes) {
    return OPENING.matcher(bytes).lookingAt();
  }

  @Override
  public boolean fromClient(String bytes) {
    return requests.read(bytes);
  }

  @Override
  public boolean fromServer(String bytes) {
    return responses.read(bytes);
  }

  private abstract class Direction implements HttpMessageReader.Listener {
    @Nullable Exchange latest;

    @Override
    public void continued() {
      if (latest != null) {
        transcript.continues(latest);
      }
    }
  }

  private final class Requests extends Direction {
    @Override
    public Body startLine(String line) {
      Matcher request = REQUEST.matcher(line);
      if (!request.matches()) {
        return Body.UNKNOWN;
      }
      String method = request.group(1);
      String target = request.group(2) != null ? request.group(2) : request.group(3) + "…";
      String text = method + " " + TrafficSecrets.maskUrl(ShownText.utf8(target));
      Exchange exchange = transcript.request("HTTP " + method, text, false);
      open.add(new Request(method, exchange));
      latest = exchange;
      return Body.DECLARED;
    }
  }

  private final class Responses extends Direction {
    @Override
    public Body startLine(String line) {
      Matcher status = STATUS.matcher(line);
      if (!status.matches()) {
        return Body.UNKNOWN;
      }
      int code = Integer.parseInt(status.group(2));
      boolean isInterim = code < 200 && code != 101;
      Request request = isInterim ? null : open.poll();
      String method = request == null ? "" : request.method();
      if (request == null) {
        transcript.note("HTTP " + code, status.group(1));
        latest = null;
      } else {
        transcript.answer(request.exchange(), "HTTP " + code, status.group(1), code >= 400);
        latest = request.exchange();
      }
      if (code == 101 || (method.equals("CONNECT") && code < 300)) {
        return Body.UNKNOWN;
      }
      return isInterim || code == 204 || code == 304 || method.equals("HEAD")
          ? Body.NONE
          : Body.DECLARED_OR_REST;
    }
  }
}

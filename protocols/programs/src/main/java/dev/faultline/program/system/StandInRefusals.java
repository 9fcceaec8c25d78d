package dev.faultline.program.system;

import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Collects the first requests that a stand-in refused although the real server may accept them. A
 * failure that follows would otherwise read as a bug of the service.
 */
final class StandInRefusals {

  /** Stand-ins are ordinary programs, so their log is all that the simulator sees of them. */
  private static final Pattern LINE =
      Pattern.compile("ERROR (?<error>.*?) in: (?<request>.*) HINT: .*Faultline's stand-in.*");

  private static final Pattern VALUE = Pattern.compile("'[^']*+'|\\b\\d++");
  private static final int MAX_SHOWN = 3;

  private final Map<String, String> descriptionsByKind = new LinkedHashMap<>();

  void add(NodeId node, long time, String line) {
    Matcher refusal = LINE.matcher(line);
    if (descriptionsByKind.size() < MAX_SHOWN && refusal.matches()) {
      descriptionsByKind.putIfAbsent(
          VALUE.matcher(refusal.group("request")).replaceAll("0"),
          "the stand-in on "
              + node
              + " refused a request at "
              + NumberFormats.moment(time)
              + " that the real server may accept, so a failure may be no bug of the service\n  "
              + refusal.group("request")
              + "\n  "
              + refusal.group("error")
              + "\n");
    }
  }

  String describe() {
    return String.join("", descriptionsByKind.values());
  }
}

package dev.faultline.standin.support;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The arguments of a stand-in: options of the form {@code --name=value}, and operands. */
public final class Arguments {
  private final Map<String, String> options = new LinkedHashMap<>();
  private final List<String> operands = new ArrayList<>();

  /** Parses the arguments of a stand-in that has {@code --port} and the given other options. */
  public Arguments(String[] args, int defaultPort, Map<String, String> otherDefaults) {
    options.put("--port", String.valueOf(defaultPort));
    options.putAll(otherDefaults);
    for (String argument : args) {
      String[] nameAndValue = argument.split("=", 2);
      if (!argument.startsWith("--")) {
        operands.add(argument);
      } else if (nameAndValue.length == 2 && options.containsKey(nameAndValue[0])) {
        options.put(nameAndValue[0], nameAndValue[1]);
      } else {
        String known = String.join("=VALUE or ", options.keySet()) + "=VALUE";
        throw new ConfigurationError("expected " + known + ", got '" + argument + "'");
      }
    }
  }

  public int port() {
    String text = option("--port");
    int port = text.matches("\\d{1,5}") ? Integer.parseInt(text) : 0;
    if (port < 1 || port > 65_535) {
      throw new ConfigurationError("--port must be from 1 to 65535, got '" + text + "'");
    }
    return port;
  }

  public String option(String name) {
    return options.getOrDefault(name, "");
  }

  public List<String> operands() {
    return List.copyOf(operands);
  }
}

package dev.faultline.trace;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A place in a program's code at which a fault can begin.
 *
 * @param stack frames such as {@code Store.flush:88} or {@code Store.flush}, innermost first
 */
public record CallSite(Call call, Point when, List<String> stack) {
  private static final Pattern SEPARATORS = Pattern.compile("[\\s,:()]");

  /** What a thread does at a site. */
  public enum Call {
    WRITE,
    SYNC,
    CREATE,
    TRUNCATE,
    RENAME,
    DELETE,
    SEND,
    /** A lock, a volatile access or another place at which a thread can be preempted. */
    SWITCH_POINT;

    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** Whether the call has taken effect. */
  public enum Point {
    BEFORE,
    AFTER;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public CallSite {
    stack = List.copyOf(stack);
  }

  /** Returns the name of a frame; the line is 0 if the class file has none. */
  public static String frame(String className, String method, int line) {
    String name = className.substring(className.lastIndexOf('.') + 1) + "." + method;
    // Other languages allow more characters in a method's name than a site's notation does.
    return SEPARATORS.matcher(name).replaceAll("_") + (line > 0 ? ":" + line : "");
  }

  public CallSite with(Point other) {
    return new CallSite(call, other, stack);
  }

  /** Returns whether a thread's frames contain those of this site in order, with any in between. */
  public boolean isWithin(List<String> frames) {
    int found = 0;
    for (int i = 0; i < frames.size() && found < stack.size(); i++) {
      found += names(stack.get(found), frames.get(i)) ? 1 : 0;
    }
    return found == stack.size();
  }

  /** Returns whether a frame, which may lack its line, names a frame that has one. */
  public static boolean names(String wanted, String frame) {
    return frame.startsWith(wanted)
        && (frame.length() == wanted.length() || frame.charAt(wanted.length()) == ':');
  }

  /** Returns {@code before a sync in Store.flush:88}. */
  public String briefly() {
    return when.word() + " a " + call.word() + (stack.isEmpty() ? "" : " in " + stack.getFirst());
  }

  /** Returns {@code before a sync in Store.flush:88 (called from Store.put:41, Server.run:20)}. */
  public String describe() {
    return stack.size() < 2
        ? briefly()
        : briefly() + " (called from " + String.join(", ", stack.subList(1, stack.size())) + ")";
  }
}

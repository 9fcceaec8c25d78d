package dev.faultline.campaign.publish;

import dev.faultline.check.Verdict;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Formats campaigns as JUnit XML in the dialect of Jenkins: one suite per scenario, with one test
 * case per passed check and per finding. An undecided campaign is reported as an error of a
 * separate test case.
 */
public final class JUnitXml {
  /** The name of the test case that represents the whole campaign. */
  static final String WHOLE = "campaign";

  private final StringWriter text = new StringWriter();
  private final XMLStreamWriter xml;

  private interface XmlFragment {
    void write() throws XMLStreamException;
  }

  private interface Suites {
    void writeTo(JUnitXml document) throws XMLStreamException;
  }

  private record Totals(long tests, long failures, long errors, long skipped) {}

  /** A check outside a campaign; a pass has no message, and its details become its output. */
  public record Case(String name, Verdict verdict, String message, String details) {}

  /** The checks of one subject outside a campaign. */
  public record Suite(String name, List<Case> cases, long wallNanos) {}

  private JUnitXml() throws XMLStreamException {
    xml = XMLOutputFactory.newFactory().createXMLStreamWriter(text);
  }

  public static String of(List<CampaignReport> reports) {
    return document(document -> {
      for (CampaignReport report : reports) {
        document.suite(report);
      }
    });
  }

  /** Returns suites in which a violation is a failure and an undecided check an error. */
  public static String ofSuites(List<Suite> suites) {
    return document(document -> {
      for (Suite suite : suites) {
        document.suite(suite.name(), suite.cases(), suite.wallNanos());
      }
    });
  }

  private static String document(Suites suites) {
    try {
      JUnitXml document = new JUnitXml();
      document.write(suites);
      return document.text.toString();
    } catch (XMLStreamException e) {
      throw new IllegalStateException("cannot write the JUnit XML to a string", e);
    }
  }

  private void write(Suites suites) throws XMLStreamException {
    xml.writeStartDocument("UTF-8", "1.0");
    line(0);
    xml.writeStartElement("testsuites");
    suites.writeTo(this);
    line(0);
    xml.writeEndElement();
    line(0);
    xml.writeEndDocument();
    xml.flush();
  }

  private void suite(CampaignReport report) throws XMLStreamException {
    Map<String, Long> checks = new TreeMap<>(report.result().coverage().checks());
    report.uncheckedGates().forEach(gate -> checks.put(gate, 0L));
    report.findings().forEach(finding -> checks.remove(finding.check()));
    long skipped = checks.values().stream().filter(seeds -> seeds == 0).count();
    boolean undecided = !report.asExpected() && report.findings().isEmpty();
    long failures = report.asExpected() ? 0 : report.findings().size();
    long tests = checks.size() + report.findings().size() + 1L;
    startSuite(
        report.scenario(),
        new Totals(tests, failures, undecided ? 1 : 0, skipped),
        report.result().wallNanos());
    campaignCase(report, undecided);
    for (Map.Entry<String, Long> check : checks.entrySet()) {
      check(report, check.getKey(), check.getValue());
    }
    for (Finding finding : report.findings()) {
      finding(report, finding);
    }
    line(1);
    xml.writeEndElement();
  }

  private void suite(String name, List<Case> cases, long wallNanos) throws XMLStreamException {
    long failures = cases.stream().filter(each -> each.verdict() == Verdict.VIOLATION).count();
    long errors = cases.stream().filter(each -> each.verdict() == Verdict.UNDECIDED).count();
    startSuite(name, new Totals(cases.size(), failures, errors, 0), wallNanos);
    for (Case each : cases) {
      testCase(name, each.name(), () -> outcome(each));
    }
    line(1);
    xml.writeEndElement();
  }

  private void outcome(Case test) throws XMLStreamException {
    switch (test.verdict()) {
      case PASS -> output(test.details());
      case VIOLATION -> problem("failure", test.name(), test.message(), test.details());
      case UNDECIDED -> problem("error", test.verdict().name(), test.message(), test.details());
    }
  }

  private void output(String content) throws XMLStreamException {
    line(3);
    xml.writeStartElement("system-out");
    xml.writeCharacters(stripInvalid(content));
    xml.writeEndElement();
    line(2);
  }

  private void startSuite(String name, Totals totals, long wallNanos) throws XMLStreamException {
    line(1);
    xml.writeStartElement("testsuite");
    attribute("name", name);
    attribute("tests", totals.tests());
    attribute("failures", totals.failures());
    attribute("errors", totals.errors());
    attribute("skipped", totals.skipped());
    attribute("time", seconds(wallNanos));
  }

  private void campaignCase(CampaignReport report, boolean undecided) throws XMLStreamException {
    testCase(
        report.scenario(),
        WHOLE,
        () -> {
          if (undecided) {
            List<String> doubts = report.objections();
            problem(
                "error",
                report.diagnostics().hasErrors() ? "diagnostic" : report.verdict().verdict().name(),
                doubts.isEmpty() ? "no seed produced the expected violation" : doubts.getFirst(),
                lines(doubts) + "run again  " + report.rerun() + "\n");
          }
          if (!report.diagnostics().lines().isEmpty()) {
            output(lines(report.diagnostics().lines()));
          }
        });
  }

  private static String lines(List<String> lines) {
    return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  private void check(CampaignReport report, String check, long seeds) throws XMLStreamException {
    testCase(
        report.scenario(),
        check,
        () -> {
          if (seeds == 0) {
            line(3);
            xml.writeEmptyElement("skipped");
            attribute(
                "message",
                report.uncheckedGates().contains(check)
                    ? "no run of the scenario as written has judged this gate"
                    : "was never evaluated");
          }
        });
  }

  private void finding(CampaignReport report, Finding finding) throws XMLStreamException {
    testCase(
        report.scenario(),
        finding.name(),
        () -> {
          if (!report.asExpected()) {
            problem("failure", finding.check(), finding.message(), text(finding));
          }
        });
  }

  private static String text(Finding finding) {
    String seeds =
        finding.seeds().stream().map(seed -> Long.toString(seed)).collect(Collectors.joining(", "));
    return finding.details()
        + (seeds.isEmpty() ? "" : "seeds   " + seeds + more(finding) + "\n")
        + (finding.hasFolder() ? "files   " + finding.folder() + "\n" : "")
        + "replay  "
        + finding.replay()
        + "\n";
  }

  private static String more(Finding finding) {
    long more = finding.count() - finding.seeds().size();
    return more > 0 ? " and " + more + " more" : "";
  }

  private void testCase(String suite, String name, XmlFragment content) throws XMLStreamException {
    line(2);
    xml.writeStartElement("testcase");
    attribute("classname", suite);
    attribute("name", name);
    content.write();
    xml.writeEndElement();
  }

  private void problem(String element, String type, String message, String content)
      throws XMLStreamException {
    line(3);
    xml.writeStartElement(element);
    attribute("type", type);
    attribute("message", message.replaceAll("\\s+", " "));
    xml.writeCharacters(stripInvalid(content));
    xml.writeEndElement();
    line(2);
  }

  private void attribute(String name, Object value) throws XMLStreamException {
    xml.writeAttribute(name, stripInvalid(String.valueOf(value)));
  }

  private void line(int depth) throws XMLStreamException {
    xml.writeCharacters("\n" + "  ".repeat(depth));
  }

  private static BigDecimal seconds(long nanos) {
    return BigDecimal.valueOf(nanos, 9).setScale(3, RoundingMode.HALF_UP);
  }

  /** Removes characters that XML 1.0 forbids (section 2.2, Char), such as terminal escapes. */
  private static String stripInvalid(String text) {
    StringBuilder kept = new StringBuilder(text.length());
    text.codePoints().filter(JUnitXml::isCharacter).forEach(kept::appendCodePoint);
    return kept.toString();
  }

  private static boolean isCharacter(int c) {
    return c == '\t'
        || c == '\n'
        || c == '\r'
        || (c >= 0x20 && c <= 0xD7FF)
        || (c >= 0xE000 && c <= 0xFFFD)
        || c >= 0x10000;
  }
}

package dev.faultline.reports.page;

import static dev.faultline.reports.page.ReportPageData.micros;

import dev.faultline.fault.FaultSpan;
import dev.faultline.reports.anomaly.HistoryReportView;
import dev.faultline.reports.story.Moment;
import dev.faultline.reports.story.Story;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Converts the stories of a run for the page. */
record StoryDataBuilder(PageRun run, NodeIndex nodes, ShapeTable shapes) {
  ReportPageData.MomentData of(Moment moment) {
    Story story = moment.story();
    return new ReportPageData.MomentData(
        moment.kind(),
        story.headline(),
        micros(moment.time()),
        moment.option(),
        moment.fault().map(this::indexOf).orElse(-1),
        story.reason(),
        of(story, moment.subjects()));
  }

  private List<Integer> faultsOf(Story.Picture picture) {
    Set<FaultSpan> pictured = Set.copyOf(picture.faults());
    List<FaultSpan> all = run.account().result().faults();
    return IntStream.range(0, all.size())
        .filter(i -> pictured.contains(all.get(i)))
        .boxed()
        .toList();
  }

  private int indexOf(FaultSpan fault) {
    return run.account().result().faults().indexOf(fault);
  }

  ReportPageData.StoryData of(Story story, List<Object> subjects) {
    Story.Picture picture = story.picture();
    return new ReportPageData.StoryData(
        story.steps().stream()
            .map(step ->
                new ReportPageData.Step(
                    step.brief(),
                    step.text().equals(step.brief()) ? "" : step.text(),
                    step.events(),
                    micros(step.time()),
                    step.culprit()))
            .toList(),
        List.copyOf(picture.events()),
        nodes.of(picture.nodes()),
        picture.subject(),
        picture.values(),
        picture.marks().stream().map(mark -> mark(mark, picture)).toList(),
        picture.contradiction(),
        picture.operations().stream().map(bar -> bar(bar, story.opening())).toList(),
        picture.gaps().stream()
            .map(gap -> new ReportPageData.Gap(micros(gap.from()), micros(gap.to()), gap.text()))
            .toList(),
        faultsOf(picture),
        shapes.indexesOf(subjects));
  }

  private ReportPageData.Mark mark(Story.Mark mark, Story.Picture picture) {
    return new ReportPageData.Mark(
        mark.event(),
        nodes.of(mark.node()),
        mark.value(),
        picture.values().indexOf(mark.value()),
        mark.culprit(),
        run.names().in(mark.words()));
  }

  private ReportPageData.Bar bar(Story.Bar bar, Story.Opening opening) {
    return new ReportPageData.Bar(
        nodes.of(bar.operation().client()),
        micros(bar.operation().invoked()),
        micros(bar.operation().completed()),
        opening == Story.Opening.MOMENT
            ? run.account().request(bar.operation())
            : run.account().barText(bar.operation()),
        EventDetailTables.result(bar.operation()),
        HistoryReportView.outcome(bar.operation()),
        bar.culprit());
  }
}

package dev.faultline.stateview;

import java.util.List;
import org.apiguardian.api.API;

/**
 * The shapes that a {@link StateView} fills. A change takes effect at the event of the fact or
 * message that the view is handling, and before the first event if it is handling none.
 *
 * <p>A <em>subject</em> is what one instance of a table or a row of steps is about, such as a
 * transaction id or a key. The page shows the subject of the selected event, and the story of an
 * operation follows the facts and messages that contain a value equal to its subject.
 */
@API(status = API.Status.STABLE)
public final class Shapes {
  private final StateDrawing drawing;

  Shapes(StateDrawing drawing) {
    this.drawing = drawing;
  }

  /**
   * Declares a log for each server, drawn side by side.
   *
   * @param epoch what the number and colour of an entry stand for, such as {@code term}
   * @param fields components of {@link dev.faultline.node.Node#view} to show beside each log
   */
  public LogShape log(String title, String epoch, String... fields) {
    return new LogShape(
        drawing, drawing.declare(ViewShape.Kind.LOG, title, List.of(epoch), List.of(fields)));
  }

  /** Declares a table with a row for each node. With subjects, its title precedes their names. */
  public TableShape table(String title, String... columns) {
    return new TableShape(
        drawing, drawing.declare(ViewShape.Kind.TABLE, title, List.of(columns), List.of()));
  }

  /** Declares a row of steps for each subject, whose name follows the title. */
  public StepsShape steps(String title, List<String> steps) {
    return new StepsShape(drawing, drawing.declare(ViewShape.Kind.STEPS, title, steps, List.of()));
  }

  /**
   * Marks the fact that the view is handling as a key moment. The page opens with the first of each
   * kind; elections and suspicions need no mark.
   *
   * @param kind a noun, such as {@code decision} or {@code compensation}
   */
  public void keyMoment(String kind) {
    drawing.keyMoment(kind);
  }
}

package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.schema.TextFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/**
 * Removes messages or fields from every file of a folder (docs/decisions/0035). Each file is
 * replaced in one step, so after a crash it is either as it was or done, and another run does the
 * rest.
 */
public final class Deletion {
  private final DataFolder data;
  private final Selection selection;
  private final boolean isErasing;
  private final List<Finding> findings = new ArrayList<>();

  private Deletion(DataFolder data, Selection selection, boolean isErasing) {
    this.data = data;
    this.selection = selection;
    this.isErasing = isErasing;
  }

  /** What would go. */
  public static List<Finding> find(DataFolder data, Selection selection)
      throws IOException, SQLException, InterruptedException {
    return new Deletion(data, selection, false).run();
  }

  /** Removes it, and returns what it has found. */
  public static List<Finding> erase(DataFolder data, Selection selection)
      throws IOException, SQLException, InterruptedException {
    return new Deletion(data, selection, true).run();
  }

  private List<Finding> run() throws IOException, SQLException, InterruptedException {
    NativeLibrary.load(data.scratch());
    var lock = data.filesLock().take();
    try (lock) {
      if (isErasing) {
        data.removeSummaries(selection::concerns);
        data.removeCopies();
      }
      if (selection instanceof Selection.Fields fields) {
        schemas(fields);
      }
      packedDays();
      openDays();
      leftovers();
      if (isErasing) {
        DurableFile.move(
            Files.writeString(data.scratch().resolve("empty"), ""), data.deletionMark());
      }
    }
    return List.copyOf(findings);
  }

  private void schemas(Selection.Fields deleted) throws IOException {
    if (isErasing) {
      DeletedFieldsFile.add(data, deleted.product(), deleted.fields());
    }
    for (var file : KeptSchemas.files(data, deleted.product())) {
      var schema = TextFile.read(file);
      try {
        var rest = deleted.fields().removeFromSchema(schema);
        if (!rest.equals(schema)) {
          findings.add(new Finding(file, Finding.Kind.SCHEMA, 0));
          if (isErasing) {
            DurableFile.replace(Files.writeString(data.scratch().resolve("rest.json"), rest), file);
          }
        }
      } catch (JacksonException damaged) {
        findings.add(new Finding(file, Finding.Kind.UNREADABLE, 0));
      }
    }
  }

  private void packedDays() throws IOException, SQLException {
    try (var connection = DuckDb.inMemory(data.scratch())) {
      for (var product : data.products()) {
        for (var day : data.packedDays(product)) {
          if (selection.concerns(product) && selection.concerns(day)) {
            packedDay(connection, data.packedDay(product, day));
          }
        }
      }
    }
  }

  private void packedDay(Connection connection, Path file) throws IOException, SQLException {
    try {
      var eraser = new PackedDayEraser(connection, file, selection);
      var found = eraser.find();
      if (found.isPresent() && isErasing) {
        eraser.erase(data.scratch());
      }
      found.ifPresent(findings::add);
    } catch (SQLException failure) {
      if (DamagedFiles.isIntact(connection, file)) {
        throw failure;
      }
      damaged(file, selection instanceof Selection.Messages all && all.values().isEmpty());
    }
  }

  /** Messages that arrive meanwhile wait, so the lock is taken only if it is needed. */
  private void openDays() throws IOException, SQLException, InterruptedException {
    if (selection instanceof Selection.Messages
        && data.openDays().stream().noneMatch(selection::concerns)) {
      return;
    }
    var lock = data.writingLock().take();
    try (lock) {
      for (var day : data.openDays()) {
        if (selection.concerns(day)) {
          openDay(day);
        }
      }
    }
  }

  private void openDay(LocalDate day) throws IOException, SQLException, InterruptedException {
    var eraser = new OpenDayEraser(data, day, selection);
    Optional<Finding> found;
    try {
      found = eraser.find();
    } catch (SQLException failure) {
      if (!DamagedFiles.mayExplain(failure)) {
        throw failure;
      }
      damaged(
          data.openDay(day),
          selection instanceof Selection.Messages all
              && all.values().isEmpty()
              && all.product().isEmpty());
      return;
    }
    if (found.isPresent() && isErasing) {
      eraser.erase();
    }
    found.ifPresent(findings::add);
  }

  private void damaged(Path file, boolean isAllSelected) throws IOException {
    if (!Files.isReadable(file)) {
      throw new AccessDeniedException(file.toString());
    }
    findings.add(
        new Finding(file, isAllSelected ? Finding.Kind.DISCARDED : Finding.Kind.UNREADABLE, 0));
    if (isAllSelected && isErasing) {
      Files.delete(file);
    }
  }

  /** A damaged file keeps its name, by which the page knows of a gap. */
  private void leftovers() throws IOException {
    for (var file : data.leftovers(selection::concerns)) {
      if (Files.size(file) > 0) {
        findings.add(new Finding(file, Finding.Kind.DISCARDED, 0));
        if (isErasing && String.valueOf(file.getFileName()).contains(DataFolder.DAMAGED)) {
          DurableFile.replace(Files.writeString(data.scratch().resolve("empty"), ""), file);
        } else if (isErasing) {
          Files.delete(file);
        }
      }
    }
  }
}

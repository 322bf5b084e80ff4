package dev.usagetelemetry.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the files of Linux from a folder that stands for the root. */
class ControlGroupsTest {

  private static final long GIB = 1L << 30;

  @TempDir Path root;

  @Test
  void the_limit_of_a_slice_counts_for_its_services() throws IOException {
    write("proc/self/cgroup", "0::/web.slice/kafka.service\n");
    write("sys/fs/cgroup/web.slice/memory.max", 4 * GIB + "\n");
    write("sys/fs/cgroup/web.slice/kafka.service/memory.max", "max\n");
    assertThat(limit()).isEqualTo(4 * GIB);

    write("sys/fs/cgroup/memory.max", 2 * GIB + "\n");
    assertThat(limit()).isEqualTo(2 * GIB);
  }

  @Test
  void version_1_has_a_group_for_memory() throws IOException {
    write("proc/self/cgroup", "5:cpu,cpuacct:/other\n4:memory:/web.slice/kafka.service\n0::/\n");
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712\n");
    write("sys/fs/cgroup/memory/web.slice/memory.limit_in_bytes", 3 * GIB + "\n");
    assertThat(limit()).isEqualTo(3 * GIB);
  }

  /** There, the kernel names the path on the host. */
  @Test
  void a_container_finds_its_limit_at_the_top() throws IOException {
    write("proc/self/cgroup", "4:memory:/docker/0123\n0::/../../system.slice/docker-0123.scope\n");
    write("sys/fs/cgroup/memory.max", GIB + "\n");
    assertThat(limit()).isEqualTo(GIB);
  }

  @Test
  void a_group_of_version_2_counts_beside_a_named_hierarchy() throws IOException {
    write("proc/self/cgroup", "1:name=systemd:/\n0::/kafka.service\n");
    write("sys/fs/cgroup/kafka.service/memory.max", GIB + "\n");
    assertThat(limit()).isEqualTo(GIB);
  }

  @Test
  void the_quota_of_a_slice_counts_in_whole_processors() throws IOException {
    write("proc/self/cgroup", "0::/all.slice/web.slice/kafka.service\n");
    write("sys/fs/cgroup/all.slice/cpu.max", "150000 100000\n");
    write("sys/fs/cgroup/all.slice/web.slice/cpu.max", "max 100000\n");
    assertThat(new ControlGroups(root).processorsAbove()).isEqualTo(2);
  }

  @Test
  void version_1_has_the_quota_and_its_period_in_two_files() throws IOException {
    write("proc/self/cgroup", "5:cpu,cpuacct:/web.slice/kafka.service\n4:cpuset:/\n");
    write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "-1\n");
    write("sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000\n");
    write("sys/fs/cgroup/cpu/web.slice/cpu.cfs_quota_us", "150000\n");
    write("sys/fs/cgroup/cpu/web.slice/cpu.cfs_period_us", "50000\n");
    assertThat(new ControlGroups(root).processorsAbove()).isEqualTo(3);
  }

  @Test
  void there_may_be_no_limit() throws IOException {
    assertThat(limit()).as("another system").isEqualTo(Oshi.NO_LIMIT);

    write("proc/self/cgroup", "0::/kafka.service\n");
    write("sys/fs/cgroup/memory.max", "max\n");
    assertThat(limit()).isEqualTo(Oshi.NO_LIMIT);
    assertThat(new ControlGroups(root).processorsAbove()).isEqualTo(Oshi.NO_LIMIT);
  }

  private long limit() throws IOException {
    return new ControlGroups(root).memoryAbove();
  }

  private void write(String path, String text) throws IOException {
    var file = root.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}

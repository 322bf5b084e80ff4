import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Scanner;
import java.util.TreeMap;
import java.util.TreeSet;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.telemetry.TelemetryData;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/**
 * An application with Camunda inside. It handles some orders, and prints the engine's own telemetry
 * data for each line of input. The engine has had no sender since 7.22.
 */
@SpringBootConfiguration
@EnableAutoConfiguration
public class CamundaWithReport {

  /** Takes the file with the decisions, and then Spring's arguments. */
  public static void main(String[] arguments) throws Exception {
    try (var context = SpringApplication.run(CamundaWithReport.class, arguments)) {
      var engine = context.getBean(ProcessEngine.class);
      deploy(engine, Path.of(arguments[0]));
      handleOrders(engine);
      System.out.println("the orders are handled");
      for (var lines = new Scanner(System.in); lines.hasNextLine(); lines.nextLine()) {
        fields(engine.getManagementService().getTelemetryData())
            .forEach((name, value) -> System.out.println("own " + name + "=" + value));
        System.out.println("end of the report");
      }
    }
  }

  private static void deploy(ProcessEngine engine, Path decisions) throws Exception {
    var order =
        Bpmn.createExecutableProcess("PLANTED-order")
            .startEvent()
            .businessRuleTask()
            .camundaDecisionRef("discount")
            .userTask()
            .camundaAsyncBefore()
            .callActivity()
            .calledElement("PLANTED-shipping")
            .endEvent();
    var shipping = Bpmn.createExecutableProcess("PLANTED-shipping").startEvent().endEvent();
    engine
        .getRepositoryService()
        .createDeployment()
        .addModelInstance("order.bpmn", order.done())
        .addModelInstance("shipping.bpmn", shipping.done())
        .addString("discount.dmn", Files.readString(decisions))
        .deploy();
  }

  private static void handleOrders(ProcessEngine engine) {
    var runtime = engine.getRuntimeService();
    var management = engine.getManagementService();
    var tasks = engine.getTaskService();
    for (var net = 0; net < 20; net++) {
      runtime.startProcessInstanceByKey("PLANTED-order", Map.of("net", net));
    }
    management.createJobQuery().list().forEach(job -> management.executeJob(job.getId()));
    for (var task : tasks.createTaskQuery().listPage(0, 15)) {
      tasks.claim(task.getId(), "PLANTED-clerk");
      tasks.setVariable(task.getId(), "PLANTED-approved", true);
      tasks.complete(task.getId());
    }
    runtime.deleteProcessInstance(runtime.createProcessInstanceQuery().list().get(0).getId(), "");
    engine.getHistoryService().createHistoricProcessInstanceQuery().finished().count();
    try {
      tasks.complete("missing");
    } catch (ProcessEngineException expected) {
      // A command that fails counts too.
    }
  }

  private static Map<String, Object> fields(TelemetryData data) {
    var product = data.getProduct();
    var internals = product.getInternals();
    var commands = new TreeMap<String, Long>();
    internals.getCommands().forEach((name, command) -> commands.put(name, command.getCount()));
    var fields = new TreeMap<String, Object>();
    fields.put("installation", data.getInstallation());
    fields.put("product.name", product.getName());
    fields.put("product.version", product.getVersion());
    fields.put("product.edition", product.getEdition());
    fields.put("database.vendor", internals.getDatabase().getVendor());
    fields.put("database.version", internals.getDatabase().getVersion());
    fields.put("applicationServer.vendor", internals.getApplicationServer().getVendor());
    fields.put("applicationServer.version", internals.getApplicationServer().getVersion());
    fields.put("jdk.vendor", internals.getJdk().getVendor());
    fields.put("jdk.version", internals.getJdk().getVersion());
    fields.put("camundaIntegration", internals.getCamundaIntegration());
    fields.put("webapps", new TreeSet<>(internals.getWebapps()));
    fields.put("dataCollectionStartDate", internals.getDataCollectionStartDate());
    fields.put("commands", commands);
    internals.getMetrics().forEach((name, metric) -> fields.put(name, metric.getCount()));
    return fields;
  }
}

import java.nio.file.Files;
import java.time.OffsetDateTime;
import java.util.List;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.LoomApi;
import org.openapitools.client.api.LoomApi.*;
import org.openapitools.client.model.*;

/** Calls the workflows of workflows.py. The argument is the URL of the namespace. */
public class Main {
  public static void main(String[] args) throws Exception {
    var client = new ApiClient();
    client.updateBaseUri(args[0]);
    client.setRequestInterceptor(request -> request.header("Authorization", "Bearer " + System.getenv("LOOM_API_KEY")));
    var loom = new LoomApi(client);
    var json = client.getObjectMapper();
    var id = "order-1";
    var milk = new OrderLineInput().item("milk").price("0.20");
    var order = new OrderInput()
        .customer(5000000000L)
        .line(new OrderLineInput().item("tea").price("0.10").size(OrderSizeInput.LARGE).addExtrasItem(milk))
        .payment(new OrderInputPayment(new OrderInvoiceInput().kind(OrderInvoiceInput.KindEnum.INVOICE).days(30L)))
        .due(OffsetDateTime.parse("2031-02-03T04:05:06Z"));

    var start = APIStartOrderRequest.newBuilder().id(id).orderInput(order).build();
    var started = loom.startOrder(start);
    System.out.println("started " + started.getId() + " " + started.getStatus());
    try {
      loom.startOrder(start);
    } catch (ApiException error) {
      var problem = json.readValue(error.getResponseBody(), Problem.class);
      System.out.println("refused " + error.getCode() + " " + problem.getCode());
    }

    loom.sendMessage(APISendMessageRequest.newBuilder().executionId(id).name("address").body("Rome").build());
    var updates = APIStreamUpdatesRequest.newBuilder().executionId(id).waitFor("1s").build();
    while (!Files.readString(loom.streamUpdates(updates).toPath()).contains("event: approval")) {}
    var approvals = loom.listApprovals(APIListApprovalsRequest.newBuilder().executionId(id).build());
    var key = approvals.getItems().get(0).getKey();
    System.out.println("approval " + key);
    loom.decideApproval(APIDecideApprovalRequest.newBuilder().executionId(id).key(key).body(true).build());
    var ended = loom.readResult(APIReadResultRequest.newBuilder().executionId(id).waitFor("30s").build());
    var receipt = json.convertValue(ended.getResult(), OrderOutput.class);
    System.out.println("receipt " + receipt.getTotal() + " " + receipt.getDue() + " " + receipt.getText());

    var sum = loom.startAdd(APIStartAddRequest.newBuilder().requestBody(List.of(1L, 2L, 3L)).waitFor("30s").build());
    System.out.println("sum " + sum.getResult());
    var named = loom.startGrosse(APIStartGrosseRequest.newBuilder().waitFor("30s").build());
    System.out.println("name " + named.getResult());

    var rerun = new Rerun().incarnation("*").startAt("address").dryRun(true);
    var preview = loom.rerun(APIRerunRequest.newBuilder().executionId(id).rerun(rerun).build()).getPreview();
    System.out.println("preview " + (preview != null));
    var later = loom.startOrder(APIStartOrderRequest.newBuilder().delay("1h").orderInput(order).build());
    var cancel = APICancelRequest.newBuilder().executionId(later.getId()).cancel(new Cancel().reason("lost")).build();
    System.out.println("cancelled " + loom.cancel(cancel).getStatus());

    int count = 0;
    String cursor = null;
    do {
      var query = APIListExecutionsBrieflyRequest.newBuilder().limit(1L).cursor(cursor).build();
      var page = loom.listExecutionsBriefly(query);
      count += page.getItems().size();
      cursor = page.getCursor();
    } while (cursor != null);
    System.out.println("listed " + count);
  }
}

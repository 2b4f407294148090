<script>
  import "monscope";
  import { scenario } from "./scenario.js";

  let count = $state(3);
  let news = $state("Nobody leads.");
</script>

<button onclick={() => (count += 2)}>Two more monitors</button>
<p role="status">{news}</p>
<mon-scope
  autoplay
  show="stage,transport"
  onmonscope-victory={({ detail }) => (news = `Rank ${detail.leader} leads.`)}
>
  <pre>{scenario(count)}</pre>
</mon-scope>

import "monscope";
import { useState } from "react";
import { scenario } from "./scenario.js";

export default function App() {
  const [count, setCount] = useState(3);
  const [news, setNews] = useState("Nobody leads.");
  return (
    <>
      <button onClick={() => setCount(count + 2)}>Two more monitors</button>
      <p role="status">{news}</p>
      <mon-scope
        autoplay
        show="stage,transport"
        onmonscope-victory={({ detail }) => setNews(`Rank ${detail.leader} leads.`)}
      >
        <pre>{scenario(count)}</pre>
      </mon-scope>
    </>
  );
}

import "./ui/tokens.css";
import "./ui/base.css";
import "./ui/parts.css";
import { render } from "preact";
import { Login } from "./shell/login";
import { foldLongTexts } from "./ui/long-text";

foldLongTexts();
const place = document.getElementById("page");
if (place !== null) render(<Login />, place);
